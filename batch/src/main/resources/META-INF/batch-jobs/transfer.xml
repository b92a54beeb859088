<?xml version="1.0" encoding="UTF-8"?>
<!-- Sends one set to the standby, after a cut only what is missing. There ReceivedSets starts
     the job "restore", and this one waits for its end. -->
<job id="transfer" version="2.0" restartable="true" xmlns="https://jakarta.ee/xml/ns/jakartaee">
  <properties>
    <property name="node" value="#{jobParameters['node']}"/>
    <property name="run" value="#{jobParameters['run']}"/>
    <property name="database" value="#{jobParameters['database']}"/>
  </properties>
  <step id="send">
    <batchlet ref="sendBatchlet"/>
  </step>
</job>
