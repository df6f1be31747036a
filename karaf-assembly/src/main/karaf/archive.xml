<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>distribution</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>annulus-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/assembly</directory>
      <outputDirectory />
      <excludes>
        <exclude>bin/**</exclude>
        <exclude>data/**</exclude>
        <exclude>deploy/**</exclude>
        <exclude>etc/**</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/assembly</directory>
      <outputDirectory />
      <includes>
        <include>bin/**</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- These get passwords and keys, also before the first start. -->
      <directory>${project.build.directory}/assembly</directory>
      <outputDirectory />
      <includes>
        <include>data/**</include>
        <include>deploy/**</include>
        <include>etc/**</include>
      </includes>
      <fileMode>0600</fileMode>
      <directoryMode>0700</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
