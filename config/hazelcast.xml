<?xml version="1.0" encoding="UTF-8"?>
<!--
  The data grid of the nodes' app servers (docs/internals/decisions/0044-data-grid.md). No lease, no row and no
  session depends on it. DataGrid fills in the placeholders. Hazelcast listens on a loopback address
  only, and reaches the other nodes through their mutual TLS.
-->
<hazelcast xmlns="http://www.hazelcast.com/schema/config">

  <cluster-name>${grid.name}</cluster-name>

  <properties>
    <property name="hazelcast.logging.type">jdk</property>
    <property name="hazelcast.phone.home.enabled">false</property>
    <!-- A hook of Hazelcast's own would race with an orderly stop. -->
    <property name="hazelcast.shutdownhook.enabled">false</property>

    <!-- Without this it listens on every address. -->
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.local.localAddress">${grid.address}</property>

    <!-- It keeps a few locks and one entry for each node. -->
    <property name="hazelcast.partition.count">3</property>
    <property name="hazelcast.operation.thread.count">1</property>
    <property name="hazelcast.operation.generic.thread.count">1</property>
    <property name="hazelcast.operation.response.thread.count">1</property>
    <property name="hazelcast.event.thread.count">1</property>
    <property name="hazelcast.io.thread.count">1</property>

    <!-- Nobody reads them, and collecting them costs an idle node. -->
    <property name="hazelcast.slow.operation.detector.enabled">false</property>
    <property name="hazelcast.health.monitoring.level">OFF</property>
    <property name="hazelcast.network.stats.refresh.interval.seconds">3600</property>

    <property name="hazelcast.heartbeat.interval.seconds">${grid.heartbeat.interval}</property>
    <property name="hazelcast.max.no.heartbeat.seconds">${grid.heartbeat.timeout}</property>
    <property name="hazelcast.operation.call.timeout.millis">5000</property>
    <property name="hazelcast.wait.seconds.before.join">0</property>
    <property name="hazelcast.max.join.seconds">30</property>
    <property name="hazelcast.merge.first.run.delay.seconds">3</property>
    <property name="hazelcast.merge.next.run.delay.seconds">10</property>
  </properties>

  <metrics enabled="false"/>

  <!-- There are no counters to replicate; by default it looks for some every second. -->
  <crdt-replication>
    <replication-period-millis>3600000</replication-period-millis>
  </crdt-replication>

  <!-- A port for members alone: none for clients, REST or a management centre. -->
  <advanced-network enabled="true">
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <!-- DataGrid lists the nodes. -->
      <tcp-ip enabled="true" connection-timeout-seconds="2"/>
    </join>
    <member-server-socket-endpoint-config>
      <port auto-increment="false">${grid.port}</port>
      <public-address>${grid.published}</public-address>
      <reuse-address>true</reuse-address>
      <socket-options>
        <connect-timeout-seconds>2</connect-timeout-seconds>
      </socket-options>
    </member-server-socket-endpoint-config>
  </advanced-network>

  <!-- Java objects from the port: Hazelcast's own, and what its exceptions contain. -->
  <serialization>
    <java-serialization-filter defaults-disabled="true">
      <whitelist>
        <prefix>com.hazelcast.</prefix>
        <package>java.lang</package>
        <class>[Ljava.lang.StackTraceElement;</class>
        <class>java.util.ArrayList</class>
        <class>java.util.Collections$EmptyList</class>
        <class>java.util.UUID</class>
        <class>java.util.concurrent.TimeoutException</class>
      </whitelist>
    </java-serialization-filter>
  </serialization>

</hazelcast>
