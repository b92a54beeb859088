<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>understudy-system-tests</artifactId>
  <packaging>jar</packaging>
  <name>Understudy system tests</name>
  <description>Whole clusters: several JVMs, real databases, real clients.</description>

  <dependencies>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-json</artifactId>
    </dependency>
    <!-- Only for the order of the reactor: the tests start what target/dist holds. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Views of the REST, and the timers whose bounds are checked. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-core</artifactId>
    </dependency>
    <!-- What a command prints, read at once and not when another process has begun. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- What devices send by RADIUS. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-aaa</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Switches that are told both servers. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-devices</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- A PostgreSQL for tests. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-part</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- A centre, and products that register. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-licences</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Clients that chat. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-presence</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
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
    <!-- The status page as a browser shows it. -->
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-web</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The rules that each page is held against. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <version>4.11.3</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>7.1.0</version>
      <scope>test</scope>
    </dependency>
    <!-- setns: a thread's sockets in a namespace of the lab. -->
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
    </dependency>
    <dependency>
      <groupId>io.understudy</groupId>
      <artifactId>understudy-test-support</artifactId>
    </dependency>
  </dependencies>

  <properties>
    <skipTests>false</skipTests>
    <!-- Only the full tier needs Payara Server. -->
    <understudy.skip-payara-server>${skipTests}</understudy.skip-payara-server>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>payara-server</id>
            <phase>pre-integration-test</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <skip>${understudy.skip-payara-server}</skip>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>fish.payara.distributions</groupId>
                  <artifactId>payara</artifactId>
                  <version>${payara.version}</version>
                  <type>zip</type>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <!-- Clusters and packages use Maven's JDK. Failsafe would pass on that of -Djvm. -->
          <environmentVariables><JAVA_HOME>${java.home}</JAVA_HOME></environmentVariables>
          <systemPropertyVariables>
            <understudy.home>${maven.multiModuleProjectDirectory}/target/dist</understudy.home>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
