<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-fx-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-fx-club</artifactId>
  <name>Tallystick: payment versus payment</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-trades</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-charts</artifactId></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-queue</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Tests of modules above use some of this module's test classes. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>test-classes</id><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
