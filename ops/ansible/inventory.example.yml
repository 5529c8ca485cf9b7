---
# One line for each machine. The name of a host is the name of its node.
# ops/docs/operating/install.md describes the rest.
all:
  vars:
    esep_package: /srv/esep/esep_8.0.0_amd64.deb
    esep_saved: /media/safe/esep
    esep_backup_key: /srv/esep/backup.pub
    esep_backup_to: /mnt/backups/esep
    esep_backup_keys_to: /mnt/keys/esep

centre:
  vars:
    esep_names: [centre.example.kz]
  hosts:
    centre-1: {esep_address: 10.0.0.1}
    centre-2: {esep_address: 10.0.0.2}
    centre-3: {esep_address: 10.0.0.3}

territories:
  hosts:
    kz-75-1: {esep_address: 10.0.75.1, esep_territory: KZ-75, esep_names: [kz-75.example.kz]}
    kz-75-2: {esep_address: 10.0.75.2, esep_territory: KZ-75, esep_names: [kz-75.example.kz], esep_partner: kz-75-1}
    kz-71-1: {esep_address: 10.0.71.1, esep_territory: KZ-71, esep_backup_to: /mnt/nas/esep}
