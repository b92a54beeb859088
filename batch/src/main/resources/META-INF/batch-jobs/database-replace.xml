<?xml version="1.0" encoding="UTF-8"?>
<!-- Replaces the live database. It is never repeated without the operator. -->
<job id="database-replace" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="swap" next="await">
    <batchlet ref="replaceDatabaseBatchlet"/>
  </step>
  <step id="await">
    <batchlet ref="awaitServedBatchlet"/>
  </step>
</job>
