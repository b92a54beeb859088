<?xml version="1.0" encoding="UTF-8"?>
<!-- Repeats the upload of an archive that was written but has not reached its target. -->
<job id="cluster-backup-upload" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="upload" next="expire">
    <batchlet ref="uploadArchiveBatchlet"/>
  </step>
  <step id="expire">
    <batchlet ref="expireArchivesBatchlet"/>
  </step>
</job>
