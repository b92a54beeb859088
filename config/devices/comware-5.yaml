# Switches and routers with Comware 5 (H3C, HP, 3Com). docs/reference/device-templates.md explains the keys.
# It has no rollback timer and no test login, and removes a secondary server by its address alone.
title: Comware 5
ask: display version
knows: 'Comware Software, Version (?<version>5\.[^\s,]+(?:, [^\r\n]+)?)'

prompt: '[<\[]{name}(?:-[^\]>]+)?[>\]]'
quiet:
  - undo terminal monitor
  - screen-length disable
noise: '^%\w{3} +\d+ \d+:\d+:\d+.*$'
refused:
  - ' *\^ *'
  - ' *% ?(?:Unrecognized|Unknown|Incomplete|Ambiguous|Invalid|Wrong|Too many).*'
  - ' *(?:Error|Failed).*'
denied:
  - '(?:Permission denied|Insufficient (?:right|privilege)).*'
hide:
  - '(?<=key (?:cipher|simple) )\S+'
  - '(?<= key )(?!cipher |simple |authentication |accounting )\S+'
  - '(?<=securityname )\S+'

read: display current-configuration
enter: [system-view]
leave: [return]
save: [save force]
saved: display saved-configuration

versions: { V2C: v2c, V3: v3 privacy }
# "radius scheme RAD" opens the scheme "rad", and "undo radius scheme RAD" deletes it.
ignore-case: true
sections:
  scheme:
    line: 'radius scheme {scheme}'
    enter: ['radius scheme {scheme}']
    leave: [quit]
    remove: ['undo radius scheme {scheme}']
    vrf: { line: ' +vpn-instance (?<vrf>\S+)' }
used:
  # Every device has the domain "system". A user who is shown none is not shown their methods.
  when: 'domain .+'
  example: 'domain system; authentication login radius-scheme {scheme} local'
  by:
    - - in: 'domain (?<domain>.+)'
        line: ' +(?:authentication|scheme)(?: .+)? radius-scheme (?<scheme>\S+).*'
      - { in: 'domain {domain}', line: ' +state block', absent: true }
interfaces:
  by-address: [[{ in: 'interface (?<interface>\S+)', line: ' +ip address {address} .+' }]]
  vrf: [[{ in: 'interface {interface}', line: ' +ip binding vpn-instance (?<vrf>\S+)' }]]
  address: [[{ in: 'interface {interface}', line: ' +ip address (?<address>[\d.]+) \S+' }]]
  to-server:
    - [{ line: ' *(?:snmp-agent target-host .*udp-domain|ntp-service unicast-server|(?:primary|secondary) \S+) {address} (?:.* )?vpn-instance (?<vrf>\S+).*' }]
    - [{ line: ' *(?:info-center loghost|ntp-service unicast-server) vpn-instance (?<vrf>\S+) {address}(?: .*)?' }]
servers:
  - subject: TRAP_RECEIVER
    line: ' *snmp-agent target-host trap address udp-domain (?<address>\S+)(?: udp-port (?<port>\d+))?(?: dscp \d+)?(?: vpn-instance (?<vrf>\S+))? params securityname {community} {version}(?: .*)?'
    # Address, VPN and name identify a target. A line without a version sends SNMPv1.
    other: ' *snmp-agent target-host trap address udp-domain (?<address>\S+)(?: udp-port (?<port>\d+))?(?: dscp \d+)?(?: vpn-instance (?<vrf>\S+))? params securityname (?<community>\S+)(?: (?<version>v.+))?'
    related: [[{ line: ' *snmp-agent target-host inform address udp-domain {address}(?=(?:.* vpn-instance (?<vrf>\S+))?) .+' }]]
    add: ['snmp-agent target-host trap address udp-domain {address} udp-port {port}{? vpn-instance {vrf}} params securityname {community} {version}']
    remove: ['undo snmp-agent target-host trap address udp-domain {address} params securityname {community}{? vpn-instance {vrf}}']
    source: [[{ line: ' *snmp-agent trap source (?<interface>\S+)' }]]
  - subject: LOGIN_SERVER
    section: scheme
    line: ' +(?:(?<first>primary)|secondary) authentication (?<address>[\d.]+)(?: (?<port>\d+))?(?<rest>(?: .*)? vpn-instance (?<vrf>\S+).*| .*)?'
    other: ' +secondary authentication (?<address>[\d.]+)(?: (?<port>\d+))?(?:(?: .*)? vpn-instance (?<vrf>\S+).*| .*)?'
    first: ['primary authentication {address} {port} key simple {secret}{? vpn-instance {vrf}}']
    remove-first: [undo primary authentication]
    add: ['secondary authentication {address} {port} key simple {secret}{? vpn-instance {vrf}}']
    remove: ['undo secondary authentication {address}']
    keep: ['secondary authentication {address} {port}{rest}']
    source:
      - [{ in: 'radius scheme {scheme}', line: ' +nas-ip (?<address>[\d.]+)' }]
      - [{ line: ' *radius nas-ip (?<address>[\d.]+){? vpn-instance {vrf}}' }]
  - subject: ACCOUNTING_SERVER
    section: scheme
    line: ' +(?:(?<first>primary)|secondary) accounting (?<address>[\d.]+)(?: (?<port>\d+))?(?<rest>(?: .*)? vpn-instance (?<vrf>\S+).*| .*)?'
    other: ' +secondary accounting (?<address>[\d.]+)(?: (?<port>\d+))?(?:(?: .*)? vpn-instance (?<vrf>\S+).*| .*)?'
    first: ['primary accounting {address} {port} key simple {secret}{? vpn-instance {vrf}}']
    remove-first: [undo primary accounting]
    add: ['secondary accounting {address} {port} key simple {secret}{? vpn-instance {vrf}}']
    remove: ['undo secondary accounting {address}']
    keep: ['secondary accounting {address} {port}{rest}']
settings:
  # After this time the device retries a server that did not answer. Its own default is 5 minutes.
  - subject: QUIET_MINUTES
    section: scheme
    line: ' +timer quiet (?<value>\d+)'
    usual: 5
    wanted: '{minutes}'
    set: ['timer quiet {value}']
    unset: [undo timer quiet]
  - subject: ANSWER_SECONDS
    section: scheme
    line: ' +timer response-timeout (?<value>\d+)'
    usual: 3
    wanted: '{seconds}'
    set: ['timer response-timeout {value}']
    unset: [undo timer response-timeout]
  - subject: TRIES
    section: scheme
    line: ' +retry (?<value>\d+)'
    usual: 3
    wanted: '{tries}'
    set: ['retry {value}']
    unset: [undo retry]
  # Without it the server does not learn of a restart, and the device's old sessions stay open.
  - subject: START_NOTICE
    section: scheme
    line: ' +accounting-on (?<value>enable).*'
    usual: ''
    wanted: enable
    set: ['accounting-on {value}']
    unset: [undo accounting-on enable]
