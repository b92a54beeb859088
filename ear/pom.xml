<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>1.2.0</version>
  </parent>
  <artifactId>understudy-ear</artifactId>
  <packaging>ear</packaging>
  <name>Understudy ear</name>
  <description>The same application as understudy.ear for Payara Server.</description>

  <dependencies>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-web</artifactId>
      <type>war</type>
    </dependency>
  </dependencies>
  <build>
    <finalName>understudy</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <applicationName>understudy</applicationName>
          <modules>
            <webModule>
              <groupId>io.understudy</groupId>
              <artifactId>understudy-web</artifactId>
              <contextRoot>/</contextRoot>
              <bundleFileName>understudy.war</bundleFileName>
            </webModule>
          </modules>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
