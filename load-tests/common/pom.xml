<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>tallystick-load-common</artifactId>
  <name>Tallystick: what the load driver, Gatling and the campaigns share</name>
  <dependencies>
    <!-- Gatling's jar includes these modules and runs them on its own libraries, so none may bring the server. -->
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
