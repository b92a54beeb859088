<?xml version="1.0" encoding="UTF-8"?>
<!-- Undoes the last restore. It cannot be restarted: a second exchange would undo the first. -->
<job id="rollback" version="2.0" restartable="false" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <step id="exchange">
    <batchlet ref="rollbackBatchlet"/>
  </step>
</job>
