<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.1.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>tallystick-cassandra-child</artifactId>
  <packaging>pom</packaging>
  <name>Tallystick: jars of the Cassandra child process, on a class path of their own</name>
  <!--
    The parent pins the engine's logging and JSON versions; Cassandra was built and tested with its own, and one half
    of a pair (logback-core, jcl-over-slf4j) is not pinned by the parent at all. These are the versions of
    cassandra-parent 5.0.9, except for Jackson: its 2.19 gets no security fixes.
  -->
  <properties>
    <child.slf4j.version>2.0.17</child.slf4j.version>
    <child.logback.version>1.5.18</child.logback.version>
    <child.jackson.version>2.21.9</child.jackson.version>
    <child.jackson.annotations.version>2.21</child.jackson.annotations.version>
    <child.hdrhistogram.version>2.1.12</child.hdrhistogram.version>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${child.slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${child.logback.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${child.jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${child.jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${child.jackson.annotations.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><version>${child.jackson.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${child.hdrhistogram.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>cassandra-all</artifactId>
      <exclusions>
        <!-- The profiler of nodetool. Its POM names com.jrockit.mc wrongly, of which Maven prints [ERROR] lines. -->
        <exclusion><groupId>org.gridkit.jvmtool</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.gridkit.lab</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- Before the package phase: the persistence module's tests start Cassandra, and need no more than this. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions><execution><id>forget-old-class-path</id><phase>initialize</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>runtime-class-path</id><phase>generate-resources</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
