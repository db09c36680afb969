<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-programs-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-queue</artifactId>
  <name>Tallystick: the liquidity-saving payment queue</name>
  <dependencies>
    <!-- Each native library has some 30 MB: the one for Linux on x86-64 comes always, another by its profile below. -->
    <dependency>
      <groupId>com.google.ortools</groupId><artifactId>ortools-java</artifactId>
      <exclusions>
        <exclusion><groupId>com.google.ortools</groupId><artifactId>ortools-darwin-x86-64</artifactId></exclusion>
        <exclusion><groupId>com.google.ortools</groupId><artifactId>ortools-darwin-aarch64</artifactId></exclusion>
        <exclusion><groupId>com.google.ortools</groupId><artifactId>ortools-linux-aarch64</artifactId></exclusion>
        <exclusion><groupId>com.google.ortools</groupId><artifactId>ortools-win32-x86-64</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-protocol</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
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

  <profiles>
    <profile>
      <id>solver-mac-arm</id>
      <activation><os><family>mac</family><arch>aarch64</arch></os></activation>
      <dependencies><dependency><groupId>com.google.ortools</groupId><artifactId>ortools-darwin-aarch64</artifactId><version>${ortools.version}</version><scope>runtime</scope></dependency></dependencies>
    </profile>
    <profile>
      <id>solver-mac-intel</id>
      <activation><os><family>mac</family><arch>x86_64</arch></os></activation>
      <dependencies><dependency><groupId>com.google.ortools</groupId><artifactId>ortools-darwin-x86-64</artifactId><version>${ortools.version}</version><scope>runtime</scope></dependency></dependencies>
    </profile>
    <profile>
      <id>solver-linux-arm</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <dependencies><dependency><groupId>com.google.ortools</groupId><artifactId>ortools-linux-aarch64</artifactId><version>${ortools.version}</version><scope>runtime</scope></dependency></dependencies>
    </profile>
    <profile>
      <id>solver-windows</id>
      <activation><os><family>windows</family></os></activation>
      <dependencies><dependency><groupId>com.google.ortools</groupId><artifactId>ortools-win32-x86-64</artifactId><version>${ortools.version}</version><scope>runtime</scope></dependency></dependencies>
    </profile>
  </profiles>
</project>
