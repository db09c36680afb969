<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-programs-parent</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: programs beside the ledger</name>
  <modules>
    <module>common</module>
    <module>nostro</module>
    <module>traffic</module>
    <module>cards</module>
    <module>queue</module>
    <module>fx</module>
    <module>rehearsal</module>
  </modules>
</project>
