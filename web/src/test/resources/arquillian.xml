<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian"
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <container qualifier="payara-micro" default="true">
    <configuration>
      <property name="microJar">${user.dir}/target/payara-micro.jar</property>
      <property name="randomHttpPort">true</property>
      <property name="clusterEnabled">false</property>
      <property name="outputToConsole">false</property>
      <property name="startupTimeoutInSeconds">600</property>
      <property name="cmdOptions">-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UseTransparentHugePages -Xmx384m</property>
      <property name="extraMicroOptions">--disablephonehome</property>
    </configuration>
  </container>
</arquillian>
