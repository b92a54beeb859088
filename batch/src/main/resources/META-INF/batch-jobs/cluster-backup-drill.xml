<?xml version="1.0" encoding="UTF-8"?>
<!-- Restores every database from the repository, reads it, and deletes it. -->
<job id="cluster-backup-drill" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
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
  <step id="replay" next="check">
    <batchlet ref="replayLogBatchlet"/>
  </step>
  <step id="check">
    <batchlet ref="checkDatabasesBatchlet"/>
  </step>
</job>
