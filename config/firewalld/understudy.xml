<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Understudy</short>
  <description>Traffic between the members of an Understudy cluster, its console and its first PostgreSQL database, on the default ports. The ports of services are not included.</description>
  <port protocol="udp" port="22001-22003"/>
  <port protocol="tcp" port="22002-22005"/>
  <port protocol="tcp" port="22010-22029"/>
  <port protocol="tcp" port="8443"/>
  <port protocol="tcp" port="5432"/>
</service>
