# Huawei NetEngine, CX, ME and ATN routers with VRP 8, which have "radius-server group".
like: vrp-8
title: Huawei VRP 8 (NetEngine)
knows: 'VRP \(R\) [Ss]oftware, Version (?<version>8\.\d+ \((?:NE|NetEngine|CX|ME|ATN)[^)\n]*\))'
test: 'test-aaa {user} {password} radius-group {scheme} pap'

sections:
  scheme:
    line: 'radius-server group {scheme}'
    enter: ['radius-server group {scheme}']
    leave: [quit]
    remove: ['undo radius-server group {scheme}']
used:
  example: 'in the domain: radius-server group {scheme}, and an authentication-scheme with "authentication-mode radius local"'
  by:
    - - { in: ' domain (?<domain>\S+)', line: ' +radius-server group (?<scheme>\S+)' }
      - { in: ' domain {domain}', line: ' +authentication-scheme (?<method>\S+)' }
      # A scheme without a mode uses RADIUS.
      - { in: ' authentication-scheme {method}', line: ' +authentication-mode (?!.*radius).*', absent: true }
    - - { in: ' domain (?<domain>\S+)', line: ' +radius-server group (?<scheme>\S+)' }
      - { in: ' domain {domain}', line: ' +authentication-scheme .+', absent: true }
servers:
  - subject: TRAP_RECEIVER
    # A community that is printed encrypted cannot be compared.
    line: 'snmp-agent target-host (?:host-name \S+ )?trap address udp-domain (?<address>[\d.]+)(?=(?:.* udp-port (?<port>\d+))?)(?=(?:.* vpn-instance (?<vrf>\S+))?).* params securityname (?:cipher \S+|{community}) {version}(?: .*)?'
    other: 'snmp-agent target-host (?:host-name \S+ )?trap address udp-domain (?<address>[\d.]+)(?=(?:.* udp-port (?<port>\d+))?)(?=(?:.* vpn-instance (?<vrf>\S+))?).* params securityname (?:cipher )?(?<community>\S+)(?: (?<version>v1|v2c|v3))?(?: .*)?'
    related: [[{ line: 'snmp-agent target-host (?:host-name \S+ )?inform address udp-domain {address}(?=(?:.* vpn-instance (?<vrf>\S+))?) .+' }]]
    add: ['snmp-agent target-host trap address udp-domain {address} udp-port {port}{? vpn-instance {vrf}} params securityname {community} {version}']
    remove: ['undo snmp-agent target-host trap address udp-domain {address} udp-port {port}{? vpn-instance {vrf}} params securityname {community}']
    source: [[{ line: 'snmp-agent trap source (?<interface>\S+)' }]]
  - subject: LOGIN_SERVER
    section: scheme
    ordered: true
    line: ' +radius-server (?:shared-key-cipher \S+ )?authentication (?<address>[\d.]+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?: (?:vpn-instance|shared-key-cipher) \S+| source \d*[A-Za-z-]+ ?\d\S*)* (?<port>\d+)(?: .*)?'
    add: ['radius-server authentication {address}{? vpn-instance {vrf}}{? source {source}} {port}']
    remove: ['undo radius-server authentication {address}{? vpn-instance {vrf}} {port}']
    source:
      - [{ in: 'radius-server group {scheme}', line: ' +radius-server (?:shared-key-cipher \S+ )?authentication {server} (?:.* )?source ip-address (?<address>\S+).*' }]
      - - { in: 'radius-server group {scheme}', line: ' +radius-server (?:shared-key-cipher \S+ )?authentication {server} (?:.* )?source (?<type>\d*[A-Za-z-]+) ?(?<number>\d\S*).*' }
        - { line: '(?i)interface (?<interface>{type}{number})' }
      - [{ in: 'radius-server group {scheme}', line: ' +radius-server source interface (?<interface>\S+)' }]
  - subject: ACCOUNTING_SERVER
    section: scheme
    ordered: true
    line: ' +radius-server (?:shared-key-cipher \S+ )?accounting (?<address>[\d.]+)(?=(?:.* vpn-instance (?<vrf>\S+))?)(?=(?:.* source (?<source>\d*[A-Za-z-]+ ?\d\S*))?)(?: (?:vpn-instance|shared-key-cipher) \S+| source \d*[A-Za-z-]+ ?\d\S*)* (?<port>\d+)(?: .*)?'
    add: ['radius-server accounting {address}{? vpn-instance {vrf}}{? source {source}} {port}']
    remove: ['undo radius-server accounting {address}{? vpn-instance {vrf}} {port}']
settings:
  - subject: TRAPS
    line: 'snmp-agent trap (?<value>enable|disable$).*'
    usual: ''
    wanted: enable
    set: ['snmp-agent trap {value}']
    unset: [undo snmp-agent trap enable]
  - subject: SECRET
    section: scheme
    line: ' +radius-server shared-key(?:-cipher)? \S+'
    set: ['radius-server shared-key-cipher {secret}']
    unset: [undo radius-server shared-key]
  - subject: ANSWER_SECONDS
    section: scheme
    line: ' +radius-server (?:\S+ \d+ )*timeout (?<value>\d+).*'
    usual: 5
    wanted: '{seconds}'
    set: ['radius-server timeout {value}']
    unset: [undo radius-server timeout]
