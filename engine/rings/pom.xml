<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-engine</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-rings</artifactId>
  <name>Tallystick: the Disruptor rings of a node</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-protocol</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-settlement</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-ordering</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-persistence</artifactId></dependency>
    <dependency><groupId>com.lmax</groupId><artifactId>disruptor</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- For its golden batches. -->
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-batches</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
