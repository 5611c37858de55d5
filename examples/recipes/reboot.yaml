# Reboots nodes one at a time: ansible-playbook -i INVENTORY reboot.yaml
# The inventory's host names must be the node names. kubectl and haplan run on the Ansible controller.
- name: Reboot each node when it is safe
  hosts: all
  serial: 1
  any_errors_fatal: true
  gather_facts: false
  vars:
    node: "{{ inventory_hostname | quote }}"
    drain_wait: 5m
    # For etcd as a systemd unit: --from-command 'etcdctl endpoint status --cluster'
    drain_options: ""
  tasks:
  - name: Read the boot ID
    ansible.builtin.command: kubectl get node {{ node }} -o jsonpath={.status.nodeInfo.bootID}
    delegate_to: localhost
    register: before
    changed_when: false
  - name: Cordon and drain the node if that is safe
    delegate_to: localhost
    block:
    - name: Cordon the node
      ansible.builtin.command: kubectl cordon {{ node }}
    - name: Check that it is safe to drain
      ansible.builtin.command: haplan can-drain {{ node }} --wait {{ drain_wait }} {{ drain_options }}
      changed_when: false
    - name: Drain the node
      ansible.builtin.command: kubectl drain {{ node }} --ignore-daemonsets --delete-emptydir-data --timeout=15m
    # A drain can take minutes, and a yes describes only the present.
    - name: Check that it is still safe
      ansible.builtin.command: haplan can-drain {{ node }} --wait {{ drain_wait }} {{ drain_options }}
      changed_when: false
    rescue:
    - name: Release the node
      ansible.builtin.command: kubectl uncordon {{ node }}
    - name: Stop the play
      ansible.builtin.fail: {msg: "{{ inventory_hostname }} was not rebooted"}
  - name: Reboot the node
    ansible.builtin.reboot:
    become: true
    tags: [reboot]
  # A rebooting node stays Ready for a while.
  - name: Wait for a new boot ID
    ansible.builtin.command: kubectl get node {{ node }} -o jsonpath={.status.nodeInfo.bootID} --request-timeout=10s
    delegate_to: localhost
    register: after
    until: after.rc == 0 and after.stdout != before.stdout
    retries: 180
    delay: 5
    changed_when: false
  - name: Wait until the node is Ready
    ansible.builtin.command: kubectl wait --for=condition=Ready node/{{ node }} --timeout=15m
    delegate_to: localhost
    changed_when: false
  - name: Uncordon the node
    ansible.builtin.command: kubectl uncordon {{ node }}
    delegate_to: localhost
