<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-programs-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-cards</artifactId>
  <name>Tallystick: card clearing</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-nostro</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-iso8583</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-traffic</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-protocol</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cluster-config</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- Netty's own log could quote received bytes. Optional, so that modules with a logger do not inherit it. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>runtime</scope><optional>true</optional></dependency>
    <!-- LGPL: an independent client for tests, never in the package. -->
    <dependency><groupId>net.sf.j8583</groupId><artifactId>j8583</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.prowidesoftware</groupId><artifactId>pw-iso20022</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-settlement</artifactId><scope>test</scope></dependency>
    <dependency>
      <!-- InMemoryLedger uses the rules of approvals, but no actors. -->
      <groupId>io.tallystick</groupId><artifactId>tallystick-accounts</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <!-- The rehearsal uses this module's simulated acceptors and issuers. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-classes</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
