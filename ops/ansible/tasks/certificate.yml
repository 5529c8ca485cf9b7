---
# Gives a territory its certificate for HTTPS once; the centre then renews it over the line. Key and certificate are in
# one file, so they arrive together or not at all.
- name: Look for the certificate
  ansible.builtin.stat:
    path: "{{ node_files }}.pem"
    get_checksum: false
  register: certificate

- name: Issue a certificate
  when: not certificate.stat.exists
  block:
    - name: Sign it at the centre, and leave no key there
      ansible.builtin.shell: |
        set -e; folder=$(mktemp -d -p /run); trap 'rm -rf "$folder"' EXIT
        esep cert issue --out "$folder" --data /var/lib/esep/{{ first_voter }} >&2 \
          --name {{ (esep_names | default([]) + [esep_address]) | map('quote') | join(' --name ') }}
        cat "$folder/cert.pem" "$folder/key.pem"; printf '#'; cat "$folder/authority.pem"
      delegate_to: "{{ first_voter }}"
      register: issued
      changed_when: issued.rc == 0
      failed_when: false
      no_log: true

    - name: Name the refusal of a certificate
      ansible.builtin.fail:
        msg: >-
          {{ first_voter }} issued no certificate for {{ inventory_hostname }}: {{ issued.stderr }}
          After setup, two operators run `esep cert issue` and put certificate and key into {{ node_files }}.pem.
      when: issued.rc != 0

    - name: Save the authority for the clients
      ansible.builtin.copy:
        content: "{{ issued.stdout.split('#')[1] }}\n"
        dest: "{{ node_saved }}/authority.pem"
        mode: "0644"
      delegate_to: localhost
      vars:
        ansible_become: false
      no_log: true

    - name: Store key and certificate
      ansible.builtin.copy:
        content: "{{ issued.stdout.split('#')[0] }}"
        dest: "{{ node_files }}.pem"
        group: esep
        mode: "0640"
      no_log: true
