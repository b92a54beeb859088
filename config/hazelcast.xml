<?xml version="1.0" encoding="UTF-8"?>
<!--
  Membership and consensus of an Understudy cluster, the same file for nodes (Payara Micro,
  "hzconfigfile"), the witness and tests. Values in ${...} are system properties which the launcher
  sets from the node file:

    understudy.cluster.name      name of the cluster
    understudy.cluster.members   address:port of every voter, separated by commas; of a member
                                 that does not vote: its own
    understudy.cluster.voters    3; 0 on a member that does not vote, whose Hazelcast stays alone
    understudy.cluster.port      TCP port of this member
    understudy.node.name         name of this member
    understudy.node.role         primary, secondary, witness or stand-in
    understudy.node.address      the one address this member binds to

  A process that runs Payara must also be started with hazelcast.cp-subsystem.auto-promote=false:
  otherwise Payara itself resets the consensus store after a loss of majority, and leases are
  forgotten without an operator's word.

  Whoever reaches the port can send serialised Java objects. Keep the port on a trusted link and
  start every member with a filter, for example
    -Djdk.serialFilter=maxdepth=64;maxrefs=100000;maxbytes=16777216;java.base/*;com.hazelcast.**;fish.payara.**;org.glassfish.**;com.sun.enterprise.**;jakarta.**;io.understudy.**;!*
  Hazelcast's own filter does not cover the serialiser that Payara installs.
-->
<hazelcast xmlns="http://www.hazelcast.com/schema/config"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://www.hazelcast.com/schema/config http://www.hazelcast.com/schema/config/hazelcast-config-5.3.xsd">

  <cluster-name>${understudy.cluster.name}</cluster-name>

  <properties>
    <property name="hazelcast.logging.type">jdk</property>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.jmx">false</property>
    <!-- Nobody reads them, and collecting them costs an idle node. -->
    <property name="hazelcast.metrics.enabled">false</property>
    <property name="hazelcast.slow.operation.detector.enabled">false</property>
    <property name="hazelcast.network.stats.refresh.interval.seconds">3600</property>
    <!-- Compares backups of maps, partition by partition; we keep nothing in maps. -->
    <property name="hazelcast.partition.backup.sync.interval">3600</property>

    <!-- One address only, the interconnect; without this it listens on every address. -->
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.local.localAddress">${understudy.node.address}</property>

    <!-- Our own heartbeat tells who is silent (Suspicion). Left to Hazelcast is a single TCP
         connection that stands still: in a network that loses a fifth of all frames for 8 s and
         more, as the kernel waits twice as long after each loss, while leases go on by the third
         member. With 4 s that moved an instance. Hazelcast reads whole seconds only. -->
    <property name="hazelcast.heartbeat.interval.seconds">1</property>
    <property name="hazelcast.max.no.heartbeat.seconds">20</property>
    <!-- A stopped peer's half-open connection spins on its IO thread and starves what shares it,
         so that both survivors lose each other: 2 of 10 with 16 threads. The balancer would move
         healthy connections there. -->
    <property name="hazelcast.io.input.thread.count">64</property>
    <property name="hazelcast.io.output.thread.count">64</property>
    <property name="hazelcast.io.balancer.interval.seconds">0</property>

    <property name="hazelcast.wait.seconds.before.join">0</property>
    <!-- A connection that is begun while the other cannot be reached is answered only when the
         kernel repeats it, after 1, 3, 7 s: by then a new one has long been answered. -->
    <property name="hazelcast.socket.connect.timeout.seconds">1</property>
    <!-- Reunion in the voters looks sooner; this is what is left should it fail. -->
    <property name="hazelcast.merge.first.run.delay.seconds">5</property>
    <property name="hazelcast.merge.next.run.delay.seconds">5</property>

    <!-- A consensus call fails after about 12 s without a majority (60 s by default) and is asked
         again soon after an election. -->
    <property name="hazelcast.operation.call.timeout.millis">5000</property>
    <property name="hazelcast.invocation.retry.pause.millis">50</property>

    <!-- CpVoters moves the leadership to where the lease is held; the periodic rebalancing of
         Hazelcast would move it away again. One year, in seconds. -->
    <property name="hazelcast.raft.leadership.rebalance.period">31536000</property>

    <!-- Who started the process ends it; a hook of Hazelcast's own would race with an orderly
         stop. An orderly leave must not wait for ten minutes for a majority that is gone. -->
    <property name="hazelcast.shutdownhook.enabled">false</property>
    <property name="hazelcast.graceful.shutdown.max.wait">8</property>
  </properties>

  <network>
    <port auto-increment="false">${understudy.cluster.port}</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <tcp-ip enabled="true" connection-timeout-seconds="1">
        <members>${understudy.cluster.members}</members>
      </tcp-ip>
    </join>
    <interfaces enabled="false"/>
  </network>

  <member-attributes>
    <attribute name="understudy.node">${understudy.node.name}</attribute>
    <attribute name="understudy.role">${understudy.node.role}</attribute>
  </member-attributes>

</hazelcast>
