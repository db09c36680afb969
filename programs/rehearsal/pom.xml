<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-programs-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-rehearsal</artifactId>
  <name>Tallystick: tests that rehearse cards, desk and queue together</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cards</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-queue</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-nostro</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-nostro</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cards</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-settlement</artifactId><scope>test</scope></dependency>
    <dependency>
      <!-- InMemoryLedger uses the rules of approvals, but no actors. -->
      <groupId>io.tallystick</groupId><artifactId>tallystick-accounts</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>net.sf.j8583</groupId><artifactId>j8583</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>full-size</id>
      <activation><property><name>tests.seed</name></property></activation>
      <properties><test.compiler.tier>4</test.compiler.tier></properties>
    </profile>
    <profile>
      <!-- A run writes about a thousand small files, and the programs force each one to disk. -->
      <id>files-in-memory</id>
      <activation><file><exists>/dev/shm</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <environmentVariables><JAVA_TOOL_OPTIONS>-Djava.io.tmpdir=/dev/shm</JAVA_TOOL_OPTIONS></environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
