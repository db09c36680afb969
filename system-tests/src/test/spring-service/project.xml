<!-- MavenRepositoryTest replaces the words in capitals. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
    <version>SPRING_BOOT</version><relativePath/>
  </parent>
  <groupId>com.example</groupId><artifactId>shop</artifactId><version>1</version>
  <repositories>
    <repository><id>tallystick</id><url>file:///opt/tallystick/clients/maven</url></repository>
  </repositories>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webflux</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    TALLYSTICK_DEPENDENCIES
  </dependencies>
  <build><plugins></plugins></build>
</project>
