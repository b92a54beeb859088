<?xml version="1.0" encoding="UTF-8"?>
<!-- Compares the tables and files of the standby with those of the active node. -->
<job id="content-check" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <listeners>
    <listener ref="archiveJobListener"/>
  </listeners>
  <step id="compare">
    <batchlet ref="compareContentsBatchlet"/>
  </step>
</job>
