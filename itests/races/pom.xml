<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-itests-races</artifactId>
  <name>Annulus :: Integration tests :: races</name>

  <properties>
    <annulus.unpublished>true</annulus.unpublished>
    <!-- How long jcstress tries each test: sanity, quick, default, tough or stress. -->
    <races.mode>quick</races.mode>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-runtime</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-aeron-transport</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-storage-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-spi</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jcstress</groupId>
      <artifactId>jcstress-core</artifactId>
      <version>0.16</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.annotation</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Tests only. -->
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- jcstress runs these tests. -->
          <skipTests>true</skipTests>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Generates the harness and runs it. Other builds only compile and check the tests. -->
      <id>races</id>
      <properties>
        <forbiddenapis.skip>true</forbiddenapis.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/harness</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <proc>full</proc>
              <!-- The generated code has warnings. -->
              <compilerArgs combine.self="override" />
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <workingDirectory>${project.build.directory}</workingDirectory>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath />
                    <argument>org.openjdk.jcstress.Main</argument>
                    <argument>-m</argument>
                    <argument>${races.mode}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
