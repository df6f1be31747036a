<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.annulus</groupId>
    <artifactId>annulus</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>annulus-itests-simulation</artifactId>
  <name>Annulus :: Integration tests :: simulation</name>

  <properties>
    <!-- Virtual time can wait, so these tests run at a low priority beside those of real nodes. -->
    <annulus.test.tuning>${annulus.test.optimized} -Xms1g -Xmn700m -XX:ThreadPriorityPolicy=1 -XX:JavaPriority5_To_OSPriority=5 -XX:CompilerThreadPriority=0 -XX:VMThreadPriority=0</annulus.test.tuning>
    <annulus.unpublished>true</annulus.unpublished>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-crdt</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-rig</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-storage-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-jcache</artifactId>
    </dependency>
    <!-- The real engine on a simulated disk, and what its bundle embeds. -->
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-storage-engine</artifactId>
      <classifier>tests</classifier>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
      <scope>runtime</scope>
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
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- What thousands of simulated nodes log is of no use to anybody; a run tells its own story. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- CoverageTest reads the bytecode of the simulations and the commands. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-tree</artifactId>
      <version>9.8</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.annulus</groupId>
      <artifactId>annulus-shell</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The check of our own signature file runs the checker itself. -->
    <dependency>
      <groupId>de.thetaphi</groupId>
      <artifactId>forbiddenapis</artifactId>
      <version>${forbiddenapis.version}</version>
      <scope>test</scope>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <annulus.checks>${annulus.checks}</annulus.checks>
            <annulus.simulation.runs>${annulus.simulation.runs}</annulus.simulation.runs>
            <annulus.general.runs>${annulus.general.runs}</annulus.general.runs>
            <!-- Only for classes that ask for it with @Execution. -->
            <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- Every jar in lib is on the class path, so none may remain from an earlier build. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>clean-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/lib</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
