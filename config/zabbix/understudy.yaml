# A template for Zabbix 6.0 and later; see docs/operate/monitoring-systems.md.
zabbix_export:
  version: '6.0'
  groups:
    # Zabbix's own UUID of this group.
    - uuid: a571c0d144b14fd4a87a9d9b2aa9fcd6
      name: Templates/Applications
  templates:
    - uuid: df3c3488b2b2442d971a8adb511ba82a
      template: Understudy by HTTP
      name: Understudy by HTTP
      description: |
        Raises a problem for each alarm of an Understudy cluster that is neither silenced nor hidden.
        Set {$UNDERSTUDY.URL} and {$UNDERSTUDY.TOKEN} on the host.
      groups:
        - name: Templates/Applications
      macros:
        - macro: '{$UNDERSTUDY.URL}'
          description: 'The address of the console without a final slash, such as https://10.77.0.100:8443'
        - macro: '{$UNDERSTUDY.TOKEN}'
          type: SECRET_TEXT
          description: 'An API token. To create one, run on a node: understudy access tokens add zabbix viewer'
        - macro: '{$UNDERSTUDY.INTERVAL}'
          value: 30s
          description: How often the alarm list is read.
        - macro: '{$UNDERSTUDY.NODATA}'
          value: 2m
          description: How long the list may be unreadable. At least 30s, and longer than a failover.
      items:
        - uuid: 34e30974cb834c1ea04ef637929d8af1
          name: 'Understudy: Alarm list'
          key: understudy.alarms
          type: HTTP_AGENT
          url: '{$UNDERSTUDY.URL}/api/v1/alarms'
          headers:
            - name: Authorization
              value: 'Bearer {$UNDERSTUDY.TOKEN}'
          follow_redirects: 'NO'
          verify_peer: 'YES'
          verify_host: 'YES'
          timeout: 10s
          delay: '{$UNDERSTUDY.INTERVAL}'
          value_type: TEXT
          history: '0'
          trends: '0'
        - uuid: b21b8cbcf1764713b6857138e9949ce6
          name: 'Understudy: Open alarms'
          key: understudy.alarms.count
          description: Includes silenced and hidden alarms.
          type: DEPENDENT
          master_item:
            key: understudy.alarms
          delay: '0'
          history: 7d
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - 'return JSON.parse(value).alarms.length;'
          triggers:
            - uuid: a41d1ac5b6974e9ebd6ef984d5a6f9e8
              name: 'Understudy: The alarm list cannot be read'
              expression: 'nodata(/Understudy by HTTP/understudy.alarms.count,{$UNDERSTUDY.NODATA})=1'
              priority: HIGH
              opdata: 'The cluster may be down. Run on each node: understudy status'
              description: |
                The item "Understudy: Alarm list" shows the error.
                Status 401 or 429 means that {$UNDERSTUDY.URL} rejects the API token, which may have expired.
      discovery_rules:
        - uuid: c0225d18b0bb4a688bf1e80d45622c22
          name: 'Understudy: Alarm discovery'
          key: understudy.alarms.discovery
          description: The item of a cleared alarm must stay enabled, because it resolves the problem.
          type: DEPENDENT
          master_item:
            key: understudy.alarms
          delay: '0'
          lifetime: 30d
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  return JSON.stringify(JSON.parse(value).alarms.map(function (alarm) {
                      return {'{#ID}': alarm.id, '{#CODE}': alarm.code};
                  }));
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
          item_prototypes:
            - uuid: be575eafe1c544128ca8f4e9204e55aa
              name: 'Understudy: {#CODE} ({#ID})'
              key: 'understudy.alarm[{#ID}]'
              description: |
                CLEARED, SILENCED or HIDDEN, or else three lines:
                severity and code; what is wrong; cause, effect and next step.
              type: DEPENDENT
              master_item:
                key: understudy.alarms
              delay: '0'
              value_type: TEXT
              history: 7d
              trends: '0'
              preprocessing:
                - type: JAVASCRIPT
                  parameters:
                    - |
                      function line(sentences) {
                          return sentences.filter(Boolean).map(function (sentence) {
                              return sentence.text;
                          }).join(' ').replace(/[\r\n]+/g, ' ');
                      }
                      var alarm = JSON.parse(value).alarms.filter(function (open) {
                          return open.id === '{#ID}';
                      })[0];
                      if (!alarm) {
                          return 'CLEARED';
                      }
                      if (alarm.state === 'SILENCED' || alarm.state === 'HIDDEN') {
                          return alarm.state;
                      }
                      return [
                          alarm.severity + ' ' + alarm.code,
                          line([alarm.what]),
                          line([alarm.why, alarm.effect, alarm.next])
                      ].join('\n');
          trigger_prototypes:
            - uuid: e84951b817cc40798e9d15f16a107820
              name: 'Understudy: Alarm {#CODE} ({#ID})'
              expression: 'left(last(/Understudy by HTTP/understudy.alarm[{#ID}]),5)="ALARM"'
              priority: HIGH
              event_name: '{{ITEM.VALUE}.regsub("\n(.*)", "\1")}'
              opdata: '{{ITEM.LASTVALUE}.regsub("\n.*\n(.*)", "\1")}'
              description: 'To silence it, run on either node: understudy alarms silence {#ID} --for 2h'
              tags:
                - tag: code
                  value: '{{ITEM.VALUE}.regsub(" (.*)", "\1")}'
            - uuid: dddf601c7788403e9dea247dbd3779f1
              name: 'Understudy: Warning {#CODE} ({#ID})'
              expression: 'left(last(/Understudy by HTTP/understudy.alarm[{#ID}]),7)="WARNING"'
              priority: WARNING
              event_name: '{{ITEM.VALUE}.regsub("\n(.*)", "\1")}'
              opdata: '{{ITEM.LASTVALUE}.regsub("\n.*\n(.*)", "\1")}'
              description: 'To silence it, run on either node: understudy alarms silence {#ID} --for 2h'
              tags:
                - tag: code
                  value: '{{ITEM.VALUE}.regsub(" (.*)", "\1")}'
