<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-cli</artifactId>
  <name>Tallystick: the command line</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-toolkit</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-options</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-node</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-simulation</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-batches</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-accounts</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-simulation</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <!-- Tests of modules above use some of this module's test classes. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-classes</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
