# Cisco Nexus switches. See docs/services/devices.md.
title: Cisco NX-OS
ask: show version
knows: 'Cisco Nexus Operating System.*?(?:NXOS|system): +version (?<version>\S+)'

prompt: '{name}(?:\([^)]*\))?#'
quiet:
  - terminal length 0
  - terminal width 511
  - terminal no monitor
noise: '^\d{4} \w{3} +\d+ \d+:\d+:\d+.*%[A-Z].*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unknown|Invalid|Incomplete|Ambiguous|Error).*'
  - '(?:ERROR|Error|Syntax error|Configuration update aborted).*'
  - '(?i).*server not found.*'
denied:
  - '.*(?:[Aa]uthorization failed|Permission denied).*'
hide:
  - '(?<=\bkey [067] )\S+'
  - '(?<=version (?:1|2c|3 priv) )\S+'

read: show running-config
enter: [configure terminal]
leave: [end]
save: [copy running-config startup-config]
saved: show startup-config
test: 'test aaa server radius {address}{? vrf {vrf}} {user} {password}'
session:
  test:
    line: '(?i)user has (?:failed authentication|been authenticated).*|.*(?:error authenticating|not respond|no response).*'
    unanswered: '(?i).*(?:error authenticating|not respond|no response).*'

versions: { V2C: 2c, V3: 3 priv }
sections:
  group:
    line: 'aaa group server radius {scheme}'
    enter: ['aaa group server radius {scheme}']
    leave: [exit]
    remove: ['no aaa group server radius {scheme}']
    vrf:
      line: ' +use-vrf (?<vrf>\S+)'
      set: ['use-vrf {vrf}']
      unset: ['no use-vrf {vrf}']
used:
  example: 'aaa authentication login default group {scheme}'
  by:
    - - { line: 'aaa authentication \S+ (?:default|console) group .+', each: '(?:\bgroup|\G(?!^)) (?!(?:local|none)(?: |$))(?<scheme>\S+)' }
      - { line: 'aaa group server (?:tacacs\+|ldap) {scheme}', absent: true }
interfaces:
  global: default
  by-address: [[{ in: 'interface (?<interface>\S+)', line: ' +ip address {address}/.+' }]]
  vrf: [[{ in: 'interface {interface}', line: ' +vrf member (?<vrf>\S+)' }]]
  address: [[{ in: 'interface {interface}', line: ' +ip address (?<address>[\d.]+)/\d+' }]]
  to-server:
    - [{ line: '(?:snmp-server host|logging server|ntp server) {address} (?:.* )?use-vrf (?<vrf>\S+).*' }]
    - - { in: 'aaa group server \S+ (?<group>\S+)', line: ' +server {address}' }
      - { in: 'aaa group server \S+ {group}', line: ' +use-vrf (?<vrf>\S+)' }
servers:
  - subject: TRAP_RECEIVER
    line: 'snmp-server host (?<address>[\d.]+) traps version {version} {community}(?: udp-port (?<port>\d+))?'
    # A host has one entry per port, which is removed together with its VRF and source lines.
    other: 'snmp-server host (?<address>[\d.]+) (?:(?:traps|informs) version (?<version>1|2c|3 \S+) (?<community>\S+)|\S+ .+?)(?: udp-port (?<port>\d+))?'
    with: ['snmp-server host {address} use-vrf (?<vrf>\S+)(?: .*)?']
    add:
      - 'snmp-server host {address} traps version {version} {community} udp-port {port}'
      - '{?snmp-server host {address} use-vrf {vrf} udp-port {port}}'
    remove:
      - '{?no snmp-server host {address} use-vrf {vrf} udp-port {port}}'
      - 'no snmp-server host {address} traps version {version} {community} udp-port {port}'
    source: [[{ line: 'snmp-server source-interface traps? (?<interface>\S+)' }]]
  - subject: LOGIN_SERVER
    section: group
    ordered: true
    line: ' +server (?<address>[\d.]+)'
    add: ['server {address}']
    remove: ['no server {address}']
    host:
      line: 'radius-server host (?<address>[\d.]+)(?! test )(?=(?:.* auth-port (?<port>\d+))?)(?: .*)?'
      add: ['radius-server host {address} key 0 {secret} auth-port {port} acct-port {accounting} authentication accounting']
      remove: ['no radius-server host {address}']
    source:
      - [{ in: 'aaa group server radius {scheme}', line: ' +source-interface (?<interface>\S+)' }]
      - [{ line: 'ip radius source-interface (?<interface>\S+)' }]
built-in:
  scheme: radius
  servers:
    - subject: LOGIN_SERVER
      ordered: true
      line: 'radius-server host (?<address>[\d.]+)(?! test )(?=(?:.* auth-port (?<port>\d+))?)(?: .*)?'
      add: ['radius-server host {address} key 0 {secret} auth-port {port} acct-port {accounting} authentication accounting']
      remove: ['no radius-server host {address}']
      source: [[{ line: 'ip radius source-interface (?<interface>\S+)' }]]
  settings:
    - subject: QUIET_MINUTES
      line: 'radius-server deadtime (?<value>\d+)'
      usual: 0
      wanted: '{minutes}'
      set: ['radius-server deadtime {value}']
      unset: ['no radius-server deadtime {value}']
settings:
  - subject: QUIET_MINUTES
    section: group
    line: ' +deadtime (?<value>\d+)'
    usual: 0
    wanted: '{minutes}'
    set: ['deadtime {value}']
    unset: ['no deadtime {value}']
