"""Ransomware and restores from backup, played on top of one cluster or two. Start with ``run.py``.

The clusters know nothing of backups. To them, a VM that is encrypted or being restored is only *held off*, and
``guests.py`` has the few operations that hold it off and start it again. ``job.py`` plans a restore with the code that
also fills the document's tables, or says why there is none. ``rules.py`` adds that to the clusters' rules.

A VM that has lost its disks with a site or an array is restored onto free space that the design has no volume for. It
is then a new VM and no role of the cluster, which keeps its old copy off. ``new_vms.py`` follows these VMs.
"""
