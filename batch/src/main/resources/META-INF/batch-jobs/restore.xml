<?xml version="1.0" encoding="UTF-8"?>
<!-- Loads one set beside the live database, checks it, and puts it in its place. -->
<job id="restore" version="2.0" restartable="true" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <step id="load" next="check">
    <batchlet ref="loadBatchlet"/>
  </step>
  <step id="check" next="swap">
    <batchlet ref="checkBatchlet"/>
  </step>
  <step id="swap">
    <batchlet ref="swapBatchlet"/>
  </step>
</job>
