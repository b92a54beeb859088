---
- name: Look for groups of an existing cluster
  ansible.builtin.stat:
    path: /var/lib/understudy/configuration/current.json
  register: understudy_configuration

- name: Refuse to replace a lost host
  ansible.builtin.assert:
    that:
      - not understudy_configuration.stat.exists
      - hostvars[understudy_primary].understudy_node_file.stat.exists or not understudy_node_file.stat.exists
    fail_msg: >-
      This host belongs to a cluster, and another one has no node file. Replace a lost host with
      "understudy cluster invite NAME --recover"; see docs/operate/replace-node.md.
    quiet: true

- name: Set up the primary
  ansible.builtin.command:
    argv: >-
      {{ ['understudy', 'setup', '--yes', '--no-wait', '--name', understudy_name,
          '--address', understudy_address, '--cluster', understudy_cluster,
          '--other', hostvars[groups.understudy_nodes[1]].understudy_member]
         + (['--witness', hostvars[groups.understudy_witness[0]].understudy_member]
            if groups.understudy_witness | default([]) else [])
         + understudy_setup_options }}
    creates: /etc/understudy/node.properties
  when: inventory_hostname == understudy_primary

- name: Join the other hosts
  block:
    # The invitation stays open in the background. Only root can read its code.
    - name: Invite them
      ansible.builtin.command:
        argv: >-
          {{ ['sh', '-c', 'umask 077; exec understudy cluster invite "$@" > /run/understudy-invitation 2>&1', 'sh']
             + ansible_play_hosts | difference([understudy_primary]) | map('extract', hostvars)
               | rejectattr('understudy_node_file.stat.exists')
               | map(attribute='understudy_member') | map('regex_replace', '@.*', '') | list }}
      async: 600
      poll: 0
      changed_when: true
      when: inventory_hostname == understudy_primary

    - name: Wait for the join code
      ansible.builtin.command: grep -o -m 1 "understudy join .*" /run/understudy-invitation
      register: understudy_invitation
      until: understudy_invitation.rc == 0
      retries: 60
      delay: 1
      changed_when: false
      no_log: true
      when: inventory_hostname == understudy_primary

    # On standard input the code stays out of Ansible's log, and errors remain readable.
    - name: Join
      ansible.builtin.command:
        argv: [xargs, understudy, join, --name, "{{ understudy_name }}"]
        stdin: "{{ hostvars[understudy_primary].understudy_invitation.stdout.split()[2:] | join(' ') }}"
        creates: /etc/understudy/{{ understudy_kind }}.properties
      throttle: 1
      when: inventory_hostname != understudy_primary

  always:
    - name: Delete the join code
      ansible.builtin.file:
        path: /run/understudy-invitation
        state: absent
      when: inventory_hostname == understudy_primary
