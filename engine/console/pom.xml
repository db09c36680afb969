<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick-engine</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-console</artifactId>
  <name>Tallystick: pages, script and style of the web console</name>
  <dependencies>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><scope>runtime</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <!-- The console signs requests and decodes approvals with the JavaScript client's modules. -->
            <id>modules-of-the-client</id>
            <phase>process-resources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <!-- Safe with the profile no-compile, since unchanged files are not written. -->
              <skip>false</skip>
              <outputDirectory>${project.build.outputDirectory}/io/tallystick/console</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../clients/javascript/src</directory>
                  <includes><include>signer.js</include><include>statement.js</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
