<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-itests-embedded</artifactId>
  <name>Annulus :: Integration tests :: Embedded</name>
  <description>Runs the embedded node's long tests on the jar that users get. They are apart from their sources so that no other module waits for them.</description>

  <properties>
    <annulus.unpublished>true</annulus.unpublished>
    <annulus.embedded>${maven.multiModuleProjectDirectory}/embedded</annulus.embedded>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava-testlib</artifactId>
      <version>33.8.0-jre</version>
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
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>packaged-jar</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <jvm>${annulus.test.jvm}</jvm>
              <argLine>${annulus.test.tuning} ${annulus.test.args}</argLine>
              <forkNode implementation="org.apache.maven.plugin.surefire.extensions.SurefireForkNodeFactory" />
              <testClassesDirectory>${annulus.embedded}/target/test-classes</testClassesDirectory>
              <workingDirectory>${annulus.embedded}</workingDirectory>
              <failIfNoTests>true</failIfNoTests>
              <useModulePath>false</useModulePath>
              <!-- The stored data takes longest, so it comes first, and the others run beside it. -->
              <forkCount>2</forkCount>
              <runOrder>reversealphabetical</runOrder>
              <includes>
                <include>**/BlockedApplicationTest.java</include>
                <include>**/BlockedCallbacksTest.java</include>
                <include>**/InMemoryTest.java</include>
                <include>**/MapContractTest.java</include>
                <include>**/SmallHeapTest.java</include>
                <include>**/StoredDataTest.java</include>
                <include>**/TerminalCommandsTest.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- That profile runs only the upgrade test in itests/karaf. -->
      <id>rolling-upgrade</id>
      <properties>
        <skipITs>true</skipITs>
      </properties>
    </profile>
  </profiles>
</project>
