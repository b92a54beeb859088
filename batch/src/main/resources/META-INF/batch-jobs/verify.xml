<?xml version="1.0" encoding="UTF-8"?>
<!-- A restore drill: loads one set into a scratch database, counts and checks it. -->
<job id="verify" version="2.0" restartable="true" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <step id="drill">
    <batchlet ref="drillBatchlet"/>
  </step>
</job>
