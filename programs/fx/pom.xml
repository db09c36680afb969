<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-programs-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-fx-parent</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: currency trades</name>
  <modules>
    <module>trades</module>
    <module>club</module>
    <module>formats</module>
    <module>bilateral</module>
    <module>app</module>
  </modules>
  <!-- Those of all five modules. -->
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-nostro</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-protocol</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-settlement</artifactId><scope>test</scope></dependency>
    <dependency>
      <!-- InMemoryLedger uses the rules of approvals, but no actors. -->
      <groupId>io.tallystick</groupId><artifactId>tallystick-accounts</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
