<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-rig</artifactId>
  <name>Annulus :: Test rig</name>
  <description>Real clusters and checked loads for the project's own tests and benchmarks. Internal.</description>

  <properties>
    <maven.compiler.release>${annulus.karaf.java}</maven.compiler.release>
    <annulus.exempt>
      io/annulus/rig/artifact/**,
      io/annulus/rig/load/**,
      io/annulus/rig/process/**
    </annulus.exempt>
  </properties>

  <dependencies>
    <!-- A module that runs real nodes declares the embedded node. -->
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-embedded</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-rig-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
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
    <resources>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}/karaf-assembly/src/main/resources/bin</directory>
        <includes>
          <include>find-java</include>
        </includes>
        <targetPath>io/annulus/rig/process</targetPath>
      </resource>
    </resources>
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
