<?xml version="1.0" encoding="UTF-8"?>
<!-- Checks an archive. After a failure it starts anew: the passphrase is not stored. -->
<job id="cluster-backup-verify" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="verify">
    <batchlet ref="verifyArchiveBatchlet"/>
  </step>
</job>
