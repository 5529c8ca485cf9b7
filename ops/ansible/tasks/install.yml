---
# The module apt would first fetch python3-apt, and a region may reach no mirror.
- name: Install the package, and finish an interrupted installation
  ansible.builtin.shell: |
    dpkg --configure --pending
    apt-get install --yes --quiet --reinstall --no-install-recommends -o DPkg::Lock::Timeout=300 \
      -o Dpkg::Options::=--force-confold {{ node_package }}
  environment:
    DEBIAN_FRONTEND: noninteractive
  changed_when: true
