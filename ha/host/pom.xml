<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>understudy-host</artifactId>
  <packaging>jar</packaging>
  <name>Understudy host</name>
  <description>This Linux host: processes, volumes, addresses, ports, and the guard that ends what outlives its lease. Plain Java.</description>

  <dependencies>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-os</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-core</artifactId>
    </dependency>
    <!-- Netlink and packet sockets of the guard, and the probes of the gateway arbiter. -->
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>stand-ins-for-tests</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
