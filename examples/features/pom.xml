<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.5.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <groupId>io.annulus.examples</groupId>
  <artifactId>examples-features</artifactId>
  <packaging>feature</packaging>
  <name>Annulus :: Examples :: Features</name>

  <dependencies>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-features</artifactId>
      <version>${project.version}</version>
      <type>xml</type>
      <classifier>features</classifier>
      <scope>provided</scope>
    </dependency>
    <!-- The bundles of the features, so that the reactor builds them first. -->
    <dependency>
      <groupId>io.annulus.examples</groupId>
      <artifactId>page-views</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.annulus.examples</groupId>
      <artifactId>shopping-cart</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.annulus.examples</groupId>
      <artifactId>sessions</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.annulus.examples</groupId>
      <artifactId>single-job</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.karaf.tooling</groupId>
        <artifactId>karaf-maven-plugin</artifactId>
        <configuration>
          <!-- src/main/feature/feature.xml is written by hand; only its properties are filled in. -->
          <enableGeneration>false</enableGeneration>
        </configuration>
        <executions>
          <execution>
            <!-- The integration test installs them. -->
            <id>default-verify</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Karaf takes features from the local repository: "mvn verify" must put them there. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>install-features</id>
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
