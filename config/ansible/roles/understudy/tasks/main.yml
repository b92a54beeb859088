---
- name: Check the inventory
  ansible.builtin.assert:
    that:
      - understudy_package is defined
      - groups.understudy_nodes | default([]) | length == 2
      - groups.understudy_witness | default([]) | length <= 1
      - (groups.understudy_nodes + groups.understudy_witness | default([])) | sort == ansible_play_hosts | sort
    fail_msg: >-
      Set understudy_package, put two hosts in understudy_nodes and at most one in
      understudy_witness, and run the play on exactly these.
    quiet: true

- name: Describe this member
  ansible.builtin.set_fact:
    understudy_kind: "{{ 'node' if inventory_hostname in groups.understudy_nodes else 'witness' }}"
    understudy_member: "{{ understudy_name }}@{{ understudy_address }}"
    understudy_primary: "{{ groups.understudy_nodes[0] }}"

- name: Install the package
  ansible.builtin.import_tasks: install.yml

- name: Open the ports in firewalld
  ansible.builtin.include_tasks: firewalld.yml
  when:
    - understudy_firewalld | bool
    - not ansible_check_mode

- name: Look for the node file
  ansible.builtin.stat:
    path: /etc/understudy/{{ understudy_kind }}.properties
  register: understudy_node_file

- name: Form the cluster
  ansible.builtin.include_tasks: join.yml
  when:
    - not ansible_check_mode
    - ansible_play_hosts | map('extract', hostvars, ['understudy_node_file', 'stat', 'exists']) is not all

- name: Start the member
  ansible.builtin.systemd:
    name: understudy-{{ understudy_kind }}
    enabled: true
    state: started
  when: understudy_node_file.stat.exists or not ansible_check_mode

- name: Wait until both nodes are ready
  ansible.builtin.uri:
    url: http://{{ '[%s]' % understudy_address if ':' in understudy_address else understudy_address }}:8080/health/ready
    use_proxy: false
    return_content: true
  register: understudy_health
  until: understudy_health.status == 200 and 'understudy-ready' in understudy_health.content
  retries: 90
  delay: 2
  when:
    - understudy_kind == 'node'
    - not ansible_check_mode

- name: Enable the services
  ansible.builtin.include_tasks: services.yml
  when:
    - inventory_hostname == understudy_primary
    - not ansible_check_mode
