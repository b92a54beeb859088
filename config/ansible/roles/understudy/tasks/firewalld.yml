---
- name: Look for the service in the default zone
  ansible.builtin.command: firewall-cmd --permanent --query-service=understudy
  register: understudy_firewall
  changed_when: false
  failed_when: false

# The first reload reads the service file that the package has brought.
- name: Add the service
  ansible.builtin.command: firewall-cmd {{ item }}
  loop: [--reload, --permanent --add-service=understudy, --reload]
  changed_when: true
  when: understudy_firewall.rc != 0
