---
# See docs/install/packages.md.
- name: Install Understudy
  hosts: understudy_nodes:understudy_witness
  any_errors_fatal: true
  roles:
    - role: understudy
      # A minimal Debian has no sudo, and root needs none.
      become: "{{ ansible_facts.user_uid != 0 }}"
