---
- name: Run understudy service enable
  ansible.builtin.command:
    argv: "{{ ['understudy', 'service', 'enable', item.key, '--yes', '--json'] + item.value | default([], true) }}"
  loop: "{{ understudy_services | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  register: understudy_enable
  changed_when: understudy_enable.rc == 0 and (understudy_enable.stdout | from_json).changed
