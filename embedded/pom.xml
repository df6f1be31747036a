<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-embedded</artifactId>
  <name>Annulus :: Embedded</name>
  <description>A node of Annulus in any Java process, from one dependency</description>

  <properties>
    <annulus.internal>false</annulus.internal>
    <!-- Users need no flag either. -->
    <annulus.test.opens />
    <annulus.sbom.contents.skip>false</annulus.sbom.contents.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-api</artifactId>
    </dependency>
    <!-- Merged into this jar, and optional so that users do not get them a second time. -->
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-support</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-runtime</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-membership</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-ring</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-versioning</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-replication</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-repair</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-regions</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-aeron-transport</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-storage-engine</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-watch</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Not relocated, because its native library is bound to its class names. -->
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- Only so that javac finds the annotations that our classes carry. -->
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.annotation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.component.annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/StoredDataTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- Failsafe puts the packaged jar first on the class path, so the samples are opened with the artifact that users get. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>stored-data</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <jvm>${annulus.test.jvm}</jvm>
              <argLine>${annulus.test.tuning} ${annulus.test.args}</argLine>
              <forkNode implementation="org.apache.maven.plugin.surefire.extensions.SurefireForkNodeFactory" />
              <useModulePath>false</useModulePath>
              <includes>
                <include>**/StoredDataTest.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise the merged jar of the previous build is merged again, with its outdated classes. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>annulus.embedded</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- One jar, because the bundles have private packages in common, which the module path does not allow. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>merge-bundles</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>io.annulus:*</include>
                </includes>
                <excludes>
                  <exclude>io.annulus:annulus-api</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>lib/**</exclude>
                    <exclude>OSGI-INF/**</exclude>
                    <exclude>META-INF/maven/io.annulus/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <!-- An application's own Chronicle reads its version from there. -->
                  <pattern>META-INF/maven/</pattern>
                  <shadedPattern>META-INF/annulus/bundled/</shadedPattern>
                </relocation>
              </relocations>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For projects beside this one, and for modules that are built alone. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>install-embedded</id>
            <phase>package</phase>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Completes the SBOM in the profile release. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Also opens the samples of the formats that no release wrote. -->
      <id>proof</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <annulus.samples.all>true</annulus.samples.all>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- That profile runs only the upgrade test in itests/karaf. -->
      <id>rolling-upgrade</id>
      <properties>
        <skipITs>true</skipITs>
      </properties>
    </profile>
  </profiles>
</project>
