<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-fx-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-fx</artifactId>
  <name>Tallystick: commands and pages of the currency desk</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-trades</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-formats</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-club</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-bilateral</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-queue</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- The desk logs FIX sessions itself. Optional, since modules above have Logback. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope><optional>true</optional></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-club</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-formats</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
