<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-rig-sim</artifactId>
  <name>Annulus :: Test rig for simulated nodes</name>
  <description>Simulated clusters for the project's own tests and benchmarks. It is apart from the rig so that the simulation need not wait for the embedded node's tests. Internal.</description>

  <properties>
    <maven.compiler.release>${annulus.karaf.java}</maven.compiler.release>
    <annulus.exempt>io/annulus/rig/sim/WorldDriver.class</annulus.exempt>
  </properties>

  <dependencies>
    <!-- A module that runs simulated nodes declares the test kit. -->
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-testkit</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The integration tests need it when one of their modules runs alone. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>install-rig</id>
            <phase>package</phase>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
