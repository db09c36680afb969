<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-engine</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: the settlement engine</name>
  <modules>
    <module>api</module>
    <module>accounts</module>
    <module>rings</module>
    <module>ordering</module>
    <module>ledger</module>
    <module>batches</module>
    <module>settlement</module>
    <module>cluster</module>
    <module>transparency</module>
    <module>queries</module>
    <module>storage</module>
    <module>recovery</module>
    <module>node</module>
    <module>simulation</module>
    <module>protocol</module>
    <module>console</module>
  </modules>
</project>
