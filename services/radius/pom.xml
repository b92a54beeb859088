<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>understudy-aaa</artifactId>
  <packaging>jar</packaging>
  <name>Understudy aaa</name>
  <description>RADIUS: a server process of its own that knows nothing of nodes and clusters. Plain Java.</description>

  <dependencies>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-part</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-ldap</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-pki</artifactId>
    </dependency>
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
</project>
