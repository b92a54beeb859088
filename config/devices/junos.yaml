# Juniper devices with Junos. See docs/services/devices.md.
title: Junos
ask: show version
knows: '(?:Junos: |JUNOS (?:Base OS boot|Software Release|\w+ +Software Suite) \[)(?<version>[^\s\]]+)'

prompt: '{name}[>#]'
quiet:
  - set cli complete-on-space off
  - set cli screen-length 0
  - set cli screen-width 0
noise: '^(?:(?:\{\w+(?::\w+)?\})?\[edit\]|\{\w+(?::\w+)?\}|# commit confirmed will be rolled back.*)$'
refused:
  - ' *\^ *'
  - '(?:syntax error|unknown command|missing argument|invalid |error: ).*'
denied:
  - '(?:error: )?permission denied.*'
answers:
  'Discard uncommitted changes\? \[yes,no\] \(yes\) ?$': 'yes'
hide:
  - '(?<=secret )\S+'
  - '(?<=trap-group )\S+'

# With inheritance, statements of groups are shown and inactive ones are not.
read: show configuration | display inheritance no-comments | display set
# The exclusive lock is refused while others have uncommitted changes, so these are never committed.
enter: [configure exclusive]
leave: [exit configuration-mode]
returns:
  enter: [configure exclusive]
  keep: [configure exclusive, commit, exit configuration-mode]
session:
  candidate:
    commit: ['commit confirmed {minutes}', exit configuration-mode]
    abort: [configure exclusive, rollback 1, commit, exit configuration-mode]
    discard: [rollback 0, exit configuration-mode]
  # A heading makes a section of each trap group, whose name is the community.
  rewrite:
    - { line: '^set snmp trap-group "?([^\s"]+)"? .*', to: "trap-group community $1\n $0" }

versions: { V2C: v2 }
requires:
  - subject: LOGIN_SERVER
    line: 'set access profile {scheme} radius-server .+'
    absent: true
    advice: This access profile defines its own RADIUS servers. Add both servers to it on the device.
sections:
  traps:
    line: 'trap-group community {community}'
    remove: ['delete snmp trap-group "{community}"']
    vrf:
      line: ' set snmp trap-group \S+ routing-instance (?<vrf>\S+)'
      set: ['set snmp trap-group "{community}" routing-instance {vrf}']
      unset: ['delete snmp trap-group "{community}" routing-instance']
used:
  example: 'set access profile {scheme} authentication-order radius; set protocols dot1x authenticator authentication-profile-name {scheme}'
  by:
    - - { line: 'set (?:.* )?(?:authentication-profile-name|access-profile|default-profile) (?<scheme>\S+)' }
      - { line: 'set access profile {scheme} authentication-order radius' }
    - [{ line: 'set (?<scheme>system) authentication-order radius' }]
interfaces:
  by-address: [[{ line: 'set interfaces (?<interface>\S+ unit \d+) family inet address {address}/.+' }]]
  vrf:
    - - { line: 'set interfaces (?={interface} )(?<device>\S+) unit (?<unit>\d+) .+' }
      - { line: 'set routing-instances (?<vrf>\S+) interface {device}\.{unit}' }
    - - { line: 'set interfaces (?={interface} )(?:fxp0|em0|me0|vme|re\d:mgmt-0) .+' }
      - { line: 'set system management-instance' }
      - { line: 'set routing-instances (?<vrf>mgmt_junos) .+' }
  to-server:
    - - { line: 'set snmp v3 target-address (?<target>\S+) address {address}' }
      - { line: 'set snmp v3 target-address {target} routing-instance (?<vrf>\S+)' }
    - [{ line: 'set (?:access|system) (?:radius-server|tacplus-server|syslog host|ntp server) {address} routing-instance (?<vrf>\S+)' }]
    - - { line: ' set snmp trap-group (?<group>\S+) targets {address}' }
      - { line: ' set snmp trap-group {group} routing-instance (?<vrf>\S+)' }
servers:
  - subject: TRAP_RECEIVER
    section: traps
    line: ' set snmp trap-group \S+ targets (?<address>[\d.]+)'
    with: [' set snmp trap-group "?{community}"? destination-port (?<port>\d+)']
    related:
      - - { line: 'set snmp v3 target-address (?<target>\S+) address {address}' }
        - { line: 'set snmp v3 target-address {target} routing-instance (?<vrf>\S+)' }
    add: ['set snmp trap-group "{community}" targets {address}']
    remove: ['delete snmp trap-group "{community}" targets {address}']
  - subject: LOGIN_SERVER
    ordered: true
    line: 'set access profile {scheme} radius authentication-server (?<address>[\d.]+)'
    with:
      - 'set access radius-server {address} port (?<port>\d+)'
      - 'set access radius-server {address} routing-instance (?<vrf>\S+)'
    add:
      - '{?set access radius-server {address} routing-instance {vrf}}'
      - 'set access profile {scheme} radius authentication-server {address}'
    remove: ['delete access profile {scheme} radius authentication-server {address}']
    host:
      line: 'set access (?:profile {scheme} )?radius-server (?<address>[\d.]+) secret .+'
      add:
        - 'set access radius-server {address} secret "{secret}"'
        - 'set access radius-server {address} port {port}'
        - 'set access radius-server {address} accounting-port {accounting}'
        - 'set access radius-server {address} timeout {seconds}'
        - 'set access radius-server {address} retry {tries}'
      remove: ['delete access radius-server {address}']
    source: [[{ line: 'set access radius-server {server} source-address (?<address>\S+)' }]]
    source-line:
      line: 'set access radius-server {address} source-address (?<source>\S+)'
      add: ['set access radius-server {address} source-address {source}']
      remove: ['delete access radius-server {address} source-address']
  - subject: ACCOUNTING_SERVER
    ordered: true
    line: 'set access profile {scheme} radius accounting-server (?<address>[\d.]+)'
    with:
      - 'set access radius-server {address} accounting-port (?<port>\d+)'
      - 'set access radius-server {address} routing-instance (?<vrf>\S+)'
    add:
      - '{?set access radius-server {address} routing-instance {vrf}}'
      - 'set access profile {scheme} radius accounting-server {address}'
    remove: ['delete access profile {scheme} radius accounting-server {address}']
# Administrators' logins have no profile.
built-in:
  scheme: system
  servers:
    - subject: LOGIN_SERVER
      ordered: true
      line: 'set system radius-server (?<address>[\d.]+) secret .+'
      other: 'set system radius-server (?<address>[\d.]+) .+'
      with:
        - 'set system radius-server {address} port (?<port>\d+)'
        - 'set system radius-server {address} routing-instance (?<vrf>\S+)'
      add:
        - 'set system radius-server {address} secret "{secret}"'
        - 'set system radius-server {address} port {port}'
        - 'set system radius-server {address} accounting-port {accounting}'
        - 'set system radius-server {address} timeout {seconds}'
        - 'set system radius-server {address} retry {tries}'
        - '{?set system radius-server {address} routing-instance {vrf}}'
      remove: ['delete system radius-server {address}']
      source: [[{ line: 'set system radius-server {server} source-address (?<address>\S+)' }]]
      source-line:
        line: 'set system radius-server {address} source-address (?<source>\S+)'
        add: ['set system radius-server {address} source-address {source}']
        remove: ['delete system radius-server {address} source-address']
settings:
  # A group that sends only SNMPv1 then sends both versions, as one without a version does.
  - subject: TRAPS
    section: traps
    line: ' set snmp trap-group \S+ version (?<value>v1)'
    usual: all
    wanted: all
    set: ['set snmp trap-group "{community}" version {value}']
    unset: ['delete snmp trap-group "{community}" version']
