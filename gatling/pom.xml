<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-gatling</artifactId>
  <name>Tallystick: Gatling simulations</name>
  <properties>
    <gatling.skip>false</gatling.skip>
  </properties>
  <dependencies>
    <!-- Not gatling-charts-highcharts: its licence is not open. The charts are our own, see io.tallystick.gatling.report. -->
    <dependency>
      <groupId>io.gatling</groupId>
      <artifactId>gatling-app</artifactId>
      <version>${gatling.version}</version>
      <exclusions>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-jms</artifactId></exclusion>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-jms-java</artifactId></exclusion>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-jdbc</artifactId></exclusion>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-jdbc-java</artifactId></exclusion>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-redis</artifactId></exclusion>
        <exclusion><groupId>io.gatling</groupId><artifactId>gatling-redis-java</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- Without it, other projects get a version 1.7 that does not find Gatling's Logback. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Of the command alone: simulations in other projects run without it. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><optional>true</optional></dependency>
    <!-- Their classes are in this module's jar, so that it needs no other of ours. -->
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-baseline</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-load-common</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-protocol</artifactId><scope>provided</scope></dependency>
    <dependency>
      <!-- It runs on Gatling's Netty. -->
      <groupId>io.tallystick</groupId><artifactId>tallystick-traffic</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <!-- Without what reads spreadsheets: files of transfers are text here. -->
      <groupId>io.tallystick</groupId><artifactId>tallystick-tables</artifactId><scope>provided</scope>
      <exclusions>
        <exclusion><groupId>org.apache.poi</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Bound to no phase: verify compiles the simulations and runs none. -->
        <groupId>io.gatling</groupId>
        <artifactId>gatling-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- The copies from the previous build would hide the modules' current classes from the compiler and the tests. -->
            <id>forget-classes-of-modules</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.outputDirectory}/io/tallystick</directory>
                  <excludes><exclude>gatling/**</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>classes-of-modules</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack-dependencies</goal></goals>
            <configuration>
              <includeGroupIds>io.tallystick</includeGroupIds>
              <excludeClassifiers>tests</excludeClassifiers>
              <excludes>META-INF/**</excludes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The pom that is installed names no parent and every version. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>pom-without-parent</id>
            <phase>process-resources</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <pomElements><name>keep</name><dependencies>resolve</dependencies></pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
