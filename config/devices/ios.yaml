# Switches and routers with Cisco IOS. docs/reference/device-templates.md explains the keys.
title: Cisco IOS
ask: show version
knows: '\A(?!.*IOS[ -]XE).*Cisco (?:IOS|Internetwork Operating System) Software.*?Version (?<version>[^\s,]+)'

prompt: '{name}(?:\([^)]*\))?[>#]'
enable: { when: '{name}>', command: enable, password: '[Pp]assword: ?$' }
quiet:
  - terminal length 0
  - terminal width 511
  - terminal no monitor
noise: '^(?:\d+: )?\*?\w{3} +\d+ \d+:\d+:\d+.*%[A-Z].*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unknown|Invalid|Incomplete|Ambiguous|Bad|Unrecognized|Error|Could not|Cannot).*'
  - '(?:Command rejected|Error).*'
denied:
  - '.*(?:[Aa]uthorization failed|Permission denied).*'
hide:
  - '(?<=key \d )\S+'
  - '(?<=\bkey )(?!\d )\S+'
  - '(?<=version (?:1|2c|3 priv) )\S+'

read: show running-config
ignore:
  - 'ntp clock-period \d+'
  - ' +switchport port-security mac-address sticky \S+.*'
enter: [configure terminal]
leave: [end]
returns:
  # IOS rolls back from its archive, which needs a path. Old releases have an archive and no timer.
  in: archive
  when: ' +path .+'
  probe:
    ask: [show archive config rollback timer]
    unknown: ' *% ?(?:Invalid|Unknown|Incomplete).*'
  enter: ['configure terminal revert timer {minutes}']
  keep: [configure confirm]
save: [write memory]
saved: show startup-config
test: 'test aaa group {scheme} {user} {password} legacy'

versions: { V2C: 2c, V3: 3 priv }
sections:
  group:
    line: 'aaa group server radius {scheme}'
    enter: ['aaa group server radius {scheme}']
    leave: [exit]
    remove: ['no aaa group server radius {scheme}']
    vrf:
      line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)'
      set: ['ip vrf forwarding {vrf}']
      unset: ['no ip vrf forwarding {vrf}']
used:
  example: 'aaa authentication login default group {scheme} local'
  by:
    - - { line: 'aaa authentication \S+ default .+', each: ' group (?!(?:tacacs\+|ldap)(?: |$))(?<scheme>\S+)' }
      - { line: 'aaa group server (?:tacacs\+|ldap) {scheme}', absent: true }
    # A named method list counts once a line, an interface or a WLAN refers to it.
    - - { line: 'aaa authentication \S+ (?<list>\S+) .+', each: ' group (?!(?:tacacs\+|ldap)(?: |$))(?<scheme>\S+)' }
      - { line: 'aaa group server (?:tacacs\+|ldap) {scheme}', absent: true }
      - { line: '(?!aaa authentication )(?=.*authenticat).* {list}(?: .*)?' }
interfaces:
  by-address: [[{ in: 'interface (?<interface>\S+).*', line: ' +ip address {address} .+' }]]
  vrf: [[{ in: 'interface {interface}(?: .*)?', line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)' }]]
  address: [[{ in: 'interface {interface}(?: .*)?', line: ' +ip address (?<address>[\d.]+) \S+' }]]
  to-server:
    - [{ line: '(?:snmp-server host|logging(?: host| server)?) {address} vrf (?<vrf>\S+).*' }]
    - [{ line: 'ntp server vrf (?<vrf>\S+) {address}(?: .*)?' }]
    - - { in: 'aaa group server \S+ (?<group>\S+)', line: ' +server(?:-private)? {address}(?: .*)?' }
      - { in: 'aaa group server \S+ {group}', line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)' }
    - - { in: 'radius server (?<name>\S+)', line: ' +address ipv4 {address}(?: .*)?' }
      - { in: 'aaa group server radius (?<group>\S+)', line: ' +server name {name}' }
      - { in: 'aaa group server radius {group}', line: ' +(?:ip )?vrf forwarding (?<vrf>\S+)' }
definition:
  in: 'radius server (?<name>\S+)'
  line: ' +address ipv4 (?<address>\S+) auth-port (?<port>\d+) acct-port \d+'
  secret: ' +key .*'
  remove-secret: [no key]
  enter: ['radius server {name}']
  add:
    - 'address ipv4 {address} auth-port {port} acct-port {accounting}'
    - 'timeout {seconds}'
    - 'retransmit {repeats}'
    - 'key 0 {secret}'
  leave: [exit]
  remove: ['no radius server {name}']
servers:
  - subject: TRAP_RECEIVER
    line: 'snmp-server host (?<address>[\d.]+)(?: vrf (?<vrf>\S+))? (?:traps )?version {version} {community}(?: +udp-port (?<port>\d+))?(?: .*)?'
    # A new line may overwrite an earlier one for that host. A line without a version sends SNMPv1.
    other: 'snmp-server host (?<address>[\d.]+)(?: vrf (?<vrf>\S+))?(?: traps)?(?: version (?<version>1|2c|3 \S+))? (?!(?:informs|vrf|version) )(?<community>\S+)(?: +udp-port (?<port>\d+))?(?: .*)?'
    related: [[{ line: 'snmp-server host {address}(?: vrf (?<vrf>\S+))? informs .+' }]]
    add: ['snmp-server host {address}{? vrf {vrf}} version {version} {community} udp-port {port}']
    remove: ['no snmp-server host {address}{? vrf {vrf}} version {version} {community} udp-port {port}']
    source: [[{ line: 'snmp-server (?:trap-source|source-interface traps) (?<interface>\S+)' }]]
  - subject: LOGIN_SERVER
    section: group
    ordered: true
    line: ' +server name (?<name>\S+)'
    add: ['server name {name}']
    remove: ['no server name {name}']
    also:
      - line: ' +server-private (?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: acct-port (?<accounting>\d+))?(?: .*)?'
        defaults: { port: 1645, accounting: 1646 }
        add: ['server-private {address} auth-port {port} acct-port {accounting} timeout {seconds} retransmit {repeats} key 0 {secret}']
        remove: ['no server-private {address} auth-port {port} acct-port {accounting}']
      # IOS 12 has no named servers.
      - when: 'version 1[12]\..+|radius-server host .+'
        line: ' +server (?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: acct-port (?<accounting>\d+))?'
        defaults: { port: 1645, accounting: 1646 }
        add: ['server {address} auth-port {port} acct-port {accounting}']
        remove: ['no server {address} auth-port {port} acct-port {accounting}']
        host:
          line: 'radius-server host (?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: .*)?'
          add: ['radius-server host {address} auth-port {port} acct-port {accounting} timeout {seconds} retransmit {repeats} key 0 {secret}']
          remove: ['no radius-server host {address} auth-port {port} acct-port {accounting} timeout {seconds} retransmit {repeats} key 0 {secret}']
    source:
      - [{ in: 'aaa group server radius {scheme}', line: ' +ip radius source-interface (?<interface>\S+)' }]
      - [{ line: 'ip radius source-interface (?<interface>\S+){? vrf {vrf}}' }]
# "group radius" in a method list means all global servers, in the order in which they were entered.
built-in:
  scheme: radius
  servers:
    - subject: LOGIN_SERVER
      ordered: true
      line: 'radius server (?<name>\S+)'
      add: []
      remove: []
      also:
        - when: 'version 1[12]\..+'
          line: 'radius-server host (?<address>[\d.]+)(?: auth-port (?<port>\d+))?(?: acct-port (?<accounting>\d+))?(?: .*)?'
          defaults: { port: 1645, accounting: 1646 }
          add: ['radius-server host {address} auth-port {port} acct-port {accounting} timeout {seconds} retransmit {repeats} key 0 {secret}']
          remove: ['no radius-server host {address} auth-port {port} acct-port {accounting} timeout {seconds} retransmit {repeats} key 0 {secret}']
      source: [[{ line: 'ip radius source-interface (?<interface>\S+)' }]]
  settings:
    - subject: QUIET_MINUTES
      line: 'radius-server deadtime (?<value>\d+)'
      usual: 0
      wanted: '{minutes}'
      set: ['radius-server deadtime {value}']
      unset: ['no radius-server deadtime {value}']
settings:
  - subject: TRAPS
    line: 'snmp-server (?<value>enable traps).*'
    usual: ''
    wanted: enable traps
    set: ['snmp-server {value}']
    unset: ['no snmp-server {value}']
  # Without it every login waits for the dead server first.
  - subject: QUIET_MINUTES
    section: group
    line: ' +deadtime (?<value>\d+)'
    usual: 0
    wanted: '{minutes}'
    set: ['deadtime {value}']
    unset: [no deadtime]
