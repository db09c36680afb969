<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-clients</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-testkit</artifactId>
  <name>Tallystick: a ledger for JUnit tests</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency>
      <groupId>io.tallystick</groupId><artifactId>tallystick-node</artifactId>
      <!-- What only a journal, an archive or fast signatures require. Spring Boot would configure Cassandra's driver if it found it. -->
      <exclusions>
        <exclusion><groupId>org.apache.cassandra</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.lightbend.akka</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence-cassandra_2.13</artifactId></exclusion>
        <exclusion><groupId>com.esotericsoftware</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>software.amazon.cryptools</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The project that uses the kit chooses JUnit's version. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
