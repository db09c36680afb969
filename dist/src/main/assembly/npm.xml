<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <!-- The JavaScript client as an npm tarball, from the folder that package.xml has laid out. -->
  <id>npm</id>
  <formats><format>tgz</format></formats>
  <baseDirectory>package</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/package/clients/javascript</directory>
      <includes>
        <include>package.json</include><include>README.md</include><include>LICENSE</include>
        <include>src/*.js</include><include>types/*.d.ts</include>
      </includes>
      <outputDirectory>.</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
