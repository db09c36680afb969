<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-clients</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-toolkit</artifactId>
  <name>Tallystick: imports, exports, splits, traces, screening, registers and receipts, on the Java client</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <!-- Receipts are verified against the layout of stored records and batches. These modules start no server. -->
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-batches</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-transparency</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
