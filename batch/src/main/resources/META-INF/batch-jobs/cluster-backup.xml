<?xml version="1.0" encoding="UTF-8"?>
<!-- Backs up the whole cluster. After a failure it starts anew: the passphrase is not stored. -->
<job id="cluster-backup" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="write" next="check">
    <batchlet ref="writeArchiveBatchlet"/>
  </step>
  <step id="check" next="prune">
    <batchlet ref="checkArchiveBatchlet"/>
  </step>
  <step id="prune" next="upload">
    <batchlet ref="pruneArchivesBatchlet"/>
  </step>
  <step id="upload" next="expire">
    <batchlet ref="uploadArchiveBatchlet"/>
  </step>
  <step id="expire">
    <batchlet ref="expireArchivesBatchlet"/>
  </step>
</job>
