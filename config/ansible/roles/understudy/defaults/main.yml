---
# docs/install/packages.md describes these. understudy_package has no default.
understudy_name: "{{ inventory_hostname_short }}"
understudy_address: "{{ ansible_facts.default_ipv4.address }}"
understudy_cluster: campus
understudy_setup_options: []
understudy_services: {}
understudy_firewalld: false
