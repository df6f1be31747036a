<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-kar</artifactId>
  <packaging>kar</packaging>
  <name>Annulus :: Karaf archive</name>

  <properties>
    <!-- What goes into the archive beside the descriptor; its folder "repository" is a Maven repository to Karaf. -->
    <kar.content>${project.build.directory}/content</kar.content>
    <kar.max.bytes>15000000</kar.max.bytes>
  </properties>

  <dependencies>
    <!-- Named so that the reactor builds it first. -->
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-features</artifactId>
      <version>${project.version}</version>
      <type>xml</type>
      <classifier>features</classifier>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.karaf.tooling</groupId>
        <artifactId>karaf-maven-plugin</artifactId>
        <configuration>
          <enableGeneration>false</enableGeneration>
          <resourcesDir>${kar.content}</resourcesDir>
          <archive>
            <manifestEntries>
              <!-- Of other repositories Karaf would install every feature. -->
              <Karaf-Feature-Repos>mvn:io.annulus/annulus-kar/${project.version}/xml/features</Karaf-Feature-Repos>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <id>collect-bundles</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>features-add-to-repository</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>mvn:org.apache.karaf.features/standard/${karaf.version}/xml/features</descriptor>
                <descriptor>mvn:io.annulus/annulus-features/${project.version}/xml/features</descriptor>
              </descriptors>
              <!-- Ours, and what a stock Karaf does not bring itself. -->
              <features>
                <feature>scr</feature>
                <feature>annulus-api</feature>
                <feature>annulus-core</feature>
                <feature>annulus-watch</feature>
                <feature>annulus</feature>
                <feature>annulus-demo</feature>
                <feature>annulus-json</feature>
                <feature>annulus-jcache</feature>
                <feature>annulus-resp</feature>
                <feature>annulus-camel</feature>
                <feature>annulus-regions</feature>
              </features>
              <addTransitiveFeatures>false</addTransitiveFeatures>
              <repository>${kar.content}/repository</repository>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>small-enough</id>
            <phase>verify</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireFilesSize>
                  <maxsize>${kar.max.bytes}</maxsize>
                  <files>
                    <file>${project.build.directory}/${project.build.finalName}.kar</file>
                  </files>
                </requireFilesSize>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
