# HPE Aruba switches with ArubaOS-CX. See docs/services/devices.md.
title: ArubaOS-CX
ask: show version
knows: '(?:ArubaOS|AOS)-CX.*?Version +: (?<version>\S+)'

prompt: '{name}(?:\([^)]*\))?[>#]'
quiet: [no page]
noise: 'WARNING +Please "checkpoint auto confirm".*$'
refused:
  - ' *(?:% ?)?(?:Invalid input|Unknown command|Command incomplete|Ambiguous command|Command not supported).*'
  - '(?i)(?:error|failed|cannot|unable).*'
  - '(?!!)\S.*(?:does not exist|is already|already in).*'
denied:
  - '(?i).*command not allowed.*'
hide:
  - '(?<=key (?:plain|cipher)text )\S+'
  - '(?<=community )\S+'

read: show running-config
enter: [configure terminal]
leave: [end]
returns:
  # Every release has the timer, so nothing is asked, and a push stops if it is refused.
  probe: { ask: [], unknown: '(?!)' }
  enter: ['checkpoint auto {minutes}', configure terminal]
  keep: [checkpoint auto confirm]
save: [write memory]
saved: show startup-config
session:
  # The default community may be left out.
  rewrite:
    - { line: '^(snmp-server host \S+ trap version v(?:1|2c))(?! community)', to: '$1 community public' }

versions: { V2C: v2c community, V3: v3 user }
sections:
  group:
    line: 'aaa group server radius {scheme}'
    enter: ['aaa group server radius {scheme}']
    leave: [exit]
    remove: ['no aaa group server radius {scheme}']
used:
  example: 'aaa authentication login default group {scheme} local'
  by:
    - - { line: 'aaa authentication login \S+ group .+', each: '(?:\bgroup|\G(?!^)) (?<scheme>\S+)' }
      - { line: 'aaa group server radius {scheme}' }
    - [{ line: 'aaa authentication login \S+ group(?: \S+)* (?<scheme>radius)(?: .*)?' }]
    - [{ line: ' +radius server-group (?<scheme>\S+)' }]
    # Port access without a group asks all servers.
    - - { in: '(?<method>aaa authentication port-access (?:dot1x authenticator|mac-auth))', line: ' +enable' }
      - { in: '{method}', line: ' +radius server-group .+', absent: true }
      - { line: '(?<scheme>radius)-server host .+' }
interfaces:
  global: default
  by-address: [[{ in: 'interface (?<interface>.+)', line: ' +ip (?:address|static) {address}/.+' }]]
  vrf:
    - [{ in: 'interface {interface}', line: ' +vrf attach (?<vrf>\S+)' }]
    - [{ line: 'interface (?={interface}$)(?<vrf>mgmt)' }]
  address: [[{ in: 'interface {interface}', line: ' +ip (?:address|static) (?<address>[\d.]+)/\d+' }]]
  to-server:
    - [{ line: '(?:(?:snmp|radius|tacacs)-server host|logging) {address} (?:.* )?vrf (?<vrf>\S+).*' }]
servers:
  - subject: TRAP_RECEIVER
    line: 'snmp-server host (?<address>[\d.]+) trap version {version} {community}(?: port (?<port>\d+))?(?: vrf (?<vrf>\S+))?(?: .*)?'
    other: 'snmp-server host (?<address>[\d.]+) trap version (?<version>\S+) \S+ (?<community>\S+)(?: port (?<port>\d+))?(?: vrf (?<vrf>\S+))?(?: .*)?'
    related: [[{ line: 'snmp-server host {address} inform(?=(?:.* vrf (?<vrf>\S+))?) .+' }]]
    add: ['snmp-server host {address} trap version {version} {community} port {port}{? vrf {vrf}}']
    remove: ['no snmp-server host {address} trap version {version} {community} port {port}{? vrf {vrf}}']
  - subject: LOGIN_SERVER
    section: group
    ordered: true
    line: ' +server (?<address>[\d.]+)(?! tls)(?=(?:.* port (?<port>\d+))?)(?=(?:.* vrf (?<vrf>\S+))?)(?: .*)?'
    add: ['server {address} port {port}{? vrf {vrf}}']
    remove: ['no server {address} port {port}{? vrf {vrf}}']
    host:
      line: 'radius-server host (?<address>[\d.]+)(?! tls)(?=(?:.* port (?<port>\d+))?)(?=(?:.* vrf (?<vrf>\S+))?)(?: .*)?'
      add: ['radius-server host {address} key plaintext {secret} timeout {seconds} port {port} acct-port {accounting} retries {repeats}{? vrf {vrf}}']
      remove: ['no radius-server host {address} port {port}{? vrf {vrf}}']
    source: [[{ line: 'ip source-interface (?:radius|all) (?:interface (?<interface>\S+)|(?<address>[\d.]+)){? vrf {vrf}}' }]]
built-in:
  scheme: radius
  servers:
    - subject: LOGIN_SERVER
      ordered: true
      line: 'radius-server host (?<address>[\d.]+)(?! tls)(?=(?:.* port (?<port>\d+))?)(?=(?:.* vrf (?<vrf>\S+))?)(?: .*)?'
      add: ['radius-server host {address} key plaintext {secret} timeout {seconds} port {port} acct-port {accounting} retries {repeats}{? vrf {vrf}}']
      remove: ['no radius-server host {address} port {port}{? vrf {vrf}}']
      source: [[{ line: 'ip source-interface (?:radius|all) (?:interface (?<interface>\S+)|(?<address>[\d.]+)){? vrf {vrf}}' }]]
