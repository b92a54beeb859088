<?xml version="1.0" encoding="UTF-8"?>
<!-- Restores a database beside the live one. After a failure it starts anew. -->
<job id="database-restore" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="fetch" next="replay">
    <batchlet ref="fetchDatabasesBatchlet"/>
  </step>
  <step id="replay" next="open">
    <batchlet ref="replayLogBatchlet"/>
  </step>
  <step id="open">
    <batchlet ref="openDatabaseBatchlet"/>
  </step>
</job>
