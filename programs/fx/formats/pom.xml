<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-fx-parent</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-fx-formats</artifactId>
  <name>Tallystick: FIX, MT and files of trades</name>
  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-trades</artifactId></dependency>
    <dependency><groupId>com.prowidesoftware</groupId><artifactId>pw-swift-core</artifactId></dependency>
    <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-core</artifactId></dependency>
    <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix44</artifactId></dependency>
    <dependency><groupId>org.apache.mina</groupId><artifactId>mina-core</artifactId></dependency>
    <!-- Tests capture their messages at a club. -->
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-club</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-club</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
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
