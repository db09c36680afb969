<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.tallystick</groupId><artifactId>tallystick</artifactId><version>0.8.0</version></parent>
  <artifactId>tallystick-system-tests</artifactId>
  <name>Tallystick: tests that start nodes, Cassandra, processes or a browser</name>
  <properties>
    <!-- One more than two cores: much of a test is waiting for elections, timeouts and disks. Four are slower. -->
    <test.jvms>3</test.jvms>
    <!-- An embedded node takes over 100 MiB, and one test can start a dozen. -->
    <test.heap>4g</test.heap>
    <test.heap.initial>1500m</test.heap.initial>
    <!-- The longest class, in smoke, then starts early instead of running alone at the end. -->
    <run.order>reversealphabetical</run.order>
    <elections.skip>true</elections.skip>
    <side-by-side.tags>${test.tags}</side-by-side.tags>
  </properties>
  <dependencies>
    <!-- For the order of the build: tests run the package. -->
    <dependency>
      <groupId>io.tallystick</groupId><artifactId>tallystick-dist</artifactId><version>${project.version}</version><type>pom</type>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cards</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-campaigns</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-load-tests</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-load-tests</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-base</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-batches</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-accounts</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-cli</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-programs</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-club</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-fx-formats</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.tallystick</groupId><artifactId>tallystick-nostro</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.prowidesoftware</groupId><artifactId>pw-iso20022</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.sun.xml.bind</groupId><artifactId>jaxb-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <!-- Only for its axe.min.js. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>${axe.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- A class data archive only works with the jars that it was built from. See src/test/java-home/bin/java. -->
            <id>forget-old-class-path</id>
            <phase>process-test-classes</phase>
            <configuration>
              <filesets><fileset><directory>${project.build.directory}/class-archives</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <runOrder>${run.order}</runOrder>
          <systemPropertyVariables><package>${project.basedir}/../dist/target/tallystick-${project.version}.tar.gz</package></systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <!-- Tests with production's timeouts run alone, before the others. -->
            <id>default-test</id>
            <configuration><skip>${elections.skip}</skip><groups>(${test.tags}) &amp; elections</groups><forkCount>1</forkCount></configuration>
          </execution>
          <execution>
            <id>side-by-side</id>
            <goals><goal>test</goal></goals>
            <configuration><groups>${side-by-side.tags}</groups></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- This module is the last, so the list ends the build. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>list-skipped-tests</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${project.basedir}/src/test/java/io/tallystick/system/SkippedTests.java</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>tier</id>
      <activation><property><name>tier</name></property></activation>
      <properties>
        <!-- Here the longest are in archive, campaign and commands. -->
        <run.order>alphabetical</run.order>
        <elections.skip>false</elections.skip>
        <side-by-side.tags>(${test.tags}) &amp; !elections</side-by-side.tags>
      </properties>
    </profile>
  </profiles>
</project>
