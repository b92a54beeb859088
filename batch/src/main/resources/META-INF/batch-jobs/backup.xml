<?xml version="1.0" encoding="UTF-8"?>
<!-- Dumps one database into a set. The job "transfer" follows the set while it grows.
     Without a standby, which would restore it, the set is verified here. -->
<job id="backup" version="2.0" restartable="true" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <step id="start-transfer" next="dump" allow-start-if-complete="true">
    <batchlet ref="startTransferBatchlet"/>
  </step>
  <step id="dump">
    <batchlet ref="dumpBatchlet"/>
    <next on="STANDBY" to="tidy"/>
    <next on="SINGLE" to="drill"/>
  </step>
  <step id="drill" next="tidy">
    <batchlet ref="drillBatchlet"/>
  </step>
  <step id="tidy">
    <batchlet ref="tidyBatchlet"/>
  </step>
</job>
