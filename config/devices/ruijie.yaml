# Ruijie switches and wireless controllers with RGOS. See docs/services/devices.md.
title: Ruijie RGOS
ask: show version
knows: 'Ruijie.*?System software version *: *(?<version>[^\r\n,]*[^\s,])'

prompt: '{name}(?:\([^)]*\))?[>#]'
enable: { when: '{name}>', command: enable, password: '[Pp]assword: ?$' }
quiet:
  - terminal length 0
  - terminal width 256
  - terminal no monitor
noise: '^(?:\d+: )?\*?\w{3} +\d+ \d+:\d+:\d+.*%[A-Z].*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unknown|Invalid|Incomplete|Ambiguous|Unrecognized|Error|Cannot|Failed).*'
  - '(?:Error|Failed).*'
denied:
  - '.*(?:[Aa]uthorization failed|sufficient privilege).*'
hide:
  - '(?<=\bkey )(?:[07] )?\S+'
  - '(?<=version (?:1|2c|3 priv) )(?:[07] )?\S+'

read: show running-config
enter: [configure terminal]
leave: [end]
save: [write]
saved: show startup-config

versions: { V2C: 2c, V3: 3 priv }
requires:
  - subject: LOGIN_SERVER
    line: 'radius-server host oob .+'
    absent: true
    advice: This device reaches RADIUS out of band. Add both servers on it with "radius-server host oob".
  - subject: TRAP_RECEIVER
    line: 'snmp-server host oob .+'
    absent: true
    advice: This device sends traps out of band. Add both servers on it with "snmp-server host oob".
sections:
  group:
    line: 'aaa group server radius {scheme}'
    enter: ['aaa group server radius {scheme}']
    leave: [exit]
    remove: ['no aaa group server radius {scheme}']
    vrf:
      line: ' +ip vrf forwarding (?<vrf>\S+)'
      set: ['ip vrf forwarding {vrf}']
      unset: [no ip vrf forwarding]
used:
  example: 'aaa authentication login default group {scheme} local'
  by:
    - - { line: 'aaa authentication \S+ default .+', each: ' group (?!tacacs\+)(?<scheme>\S+)' }
      - { line: 'aaa group server tacacs\+ {scheme}', absent: true }
    # A named method list counts once a line, a WLAN or a web template refers to it.
    - - { line: 'aaa authentication \S+ (?<list>\S+) .+', each: ' group (?!tacacs\+)(?<scheme>\S+)' }
      - { line: 'aaa group server tacacs\+ {scheme}', absent: true }
      - { line: '(?!aaa authentication )(?=.*authenticat).* {list}(?: .*)?' }
interfaces:
  by-address: [[{ in: 'interface (?<interface>.+)', line: ' +ip address {address} .+' }]]
  vrf: [[{ in: 'interface {interface}', line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)' }]]
  address: [[{ in: 'interface {interface}', line: ' +ip address (?<address>[\d.]+) \S+' }]]
  to-server:
    - [{ line: '(?:snmp-server host|logging(?: host| server)?) {address} vrf (?<vrf>\S+).*' }]
    - [{ line: 'ntp server vrf (?<vrf>\S+) {address}(?: .*)?' }]
    - - { in: 'aaa group server \S+ (?<group>\S+)', line: ' +server(?:-private)? {address}(?: .*)?' }
      - { in: 'aaa group server \S+ {group}', line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)' }
servers:
  - subject: TRAP_RECEIVER
    # A community that is printed encrypted cannot be compared.
    line: 'snmp-server host (?:oob )?(?<address>[\d.]+)(?: vrf (?<vrf>\S+))?(?: traps)? version {version} (?:7 \S+|(?:0 )?{community})(?: udp-port (?<port>\d+))?(?: .*)?'
    other: 'snmp-server host (?<address>[\d.]+)(?: vrf (?<vrf>\S+))?(?: traps)?(?: version (?<version>1|2c|3 \S+))? (?!(?:informs|vrf|version) )(?:[07] )?(?<community>\S+)(?: udp-port (?<port>\d+))?(?: .*)?'
    related: [[{ line: 'snmp-server host {address}(?: vrf (?<vrf>\S+))? informs .+' }]]
    add: ['snmp-server host {address}{? vrf {vrf}} traps version {version} {community} udp-port {port}']
    remove: ['no snmp-server host {address}{? vrf {vrf}} traps version {version} {community} udp-port {port}']
    source: [[{ line: 'snmp-server trap-source (?<interface>.+)' }]]
  - subject: LOGIN_SERVER
    section: group
    ordered: true
    line: ' +server (?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: acct-port (?<accounting>\d+))?'
    defaults: { accounting: 1813 }
    add: ['server {address} auth-port {port} acct-port {accounting}']
    remove: ['no server {address} auth-port {port} acct-port {accounting}']
    host:
      line: 'radius-server host (?:oob (?:via \S+(?: \d+)? )?)?(?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: .*)?'
      add: ['radius-server host {address} auth-port {port} acct-port {accounting} key {secret}']
      remove: ['no radius-server host {address} auth-port {port} acct-port {accounting}']
    source:
      - [{ in: 'aaa group server radius {scheme}', line: ' +ip radius source-interface (?<interface>.+)' }]
      - [{ line: 'ip radius source-interface (?<interface>.+)' }]
built-in:
  scheme: radius
  servers:
    - subject: LOGIN_SERVER
      ordered: true
      line: 'radius-server host (?:oob (?:via \S+(?: \d+)? )?)?(?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: .*)?'
      add: ['radius-server host {address} auth-port {port} acct-port {accounting} key {secret}']
      remove: ['no radius-server host {address} auth-port {port} acct-port {accounting}']
      source: [[{ line: 'ip radius source-interface (?<interface>.+)' }]]
  settings:
    - subject: QUIET_MINUTES
      line: 'radius-server deadtime (?<value>\d+)'
      usual: 0
      wanted: '{minutes}'
      set: ['radius-server deadtime {value}']
      unset: ['no radius-server deadtime']
settings:
  - subject: TRAPS
    line: 'snmp-server (?<value>enable traps).*'
    usual: ''
    wanted: enable traps
    set: ['snmp-server {value}']
    unset: ['no snmp-server {value}']
  - subject: QUIET_MINUTES
    line: 'radius-server deadtime (?<value>\d+)'
    usual: 0
    wanted: '{minutes}'
    set: ['radius-server deadtime {value}']
    unset: ['no radius-server deadtime']
