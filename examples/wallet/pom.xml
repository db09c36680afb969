<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.0</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>wallet</artifactId>
  <version>1</version>

  <properties>
    <tallystick.version>0.8.0</tallystick.version>
    <!-- Where the package is unpacked. -->
    <tallystick.home>/opt/tallystick</tallystick.home>
  </properties>

  <repositories>
    <repository><id>tallystick</id><url>file://${tallystick.home}/clients/maven</url></repository>
  </repositories>

  <dependencies>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-client</artifactId><version>${tallystick.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>runtime</scope></dependency>

    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-testkit</artifactId><version>${tallystick.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc-test</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>wallet</finalName>
    <plugins>
      <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
