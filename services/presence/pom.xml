<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>understudy-presence</artifactId>
  <packaging>jar</packaging>
  <name>Understudy presence</name>
  <description>Chat and presence by ejabberd on both nodes, with users who have a home, in a process of its own that knows nothing of nodes and clusters. Plain Java, and modules in Erlang.</description>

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
      <groupId>io.understudy</groupId>
      <artifactId>understudy-ldap</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-pki</artifactId>
    </dependency>
    <dependency>
      <groupId>com.ongres.stringprep</groupId>
      <artifactId>saslprep</artifactId>
      <version>${stringprep.version}</version>
    </dependency>
    <!-- A PostgreSQL for tests. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-part</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- A real client. -->
    <dependency>
      <groupId>org.igniterealtime.smack</groupId>
      <artifactId>smack-tcp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.igniterealtime.smack</groupId>
      <artifactId>smack-im</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.igniterealtime.smack</groupId>
      <artifactId>smack-java8</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- Converse is published on npm only. The archive is checked, and kept in the local repository. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <id>web-client</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <property name="cache" value="${settings.localRepository}/.cache/npm"/>
                <property name="archive" value="${cache}/converse.js-${converse.version}.tgz"/>
                <property name="files" value="${project.build.directory}/converse-${converse.version}"/>
                <mkdir dir="${cache}"/>
                <get src="${npm.registry}/converse.js/-/converse.js-${converse.version}.tgz" dest="${archive}" skipexisting="true" maxtime="600"/>
                <checksum file="${archive}" algorithm="SHA-256" property="${converse.sha256}" verifyproperty="intact"/>
                <delete file="${archive}" unless:true="${intact}"/>
                <fail unless:true="${intact}" message="${archive} had a wrong checksum and was deleted; build again"/>
                <untar src="${archive}" compression="gzip" dest="${files}" overwrite="false">
                  <patternset includes="*/LICENSE */COPYRIGHT */dist/*.min.js */dist/converse.min.css */dist/*.wasm */dist/emoji.json
                      */dist/images/** */dist/sounds/** */dist/webfonts/** */dist/**/en*.js */dist/**/ja*.js */dist/**/ko*.js */dist/**/zh*.js"/>
                  <cutdirsmapper dirs="1"/>
                </untar>
                <copy todir="${project.build.outputDirectory}/META-INF/converse">
                  <fileset dir="${files}" includes="LICENSE COPYRIGHT"/>
                </copy>
                <zip destfile="${project.build.outputDirectory}/io/understudy/presence/ejabberd/web-client.zip" modificationtime="2026-01-01T00:00:00">
                  <fileset dir="${files}"/>
                  <fileset dir="src/main/webclient"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>bench</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>io/understudy/presence/bench/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
