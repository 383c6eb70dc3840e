"""Where VMs are restored after the loss of a site or an array. The documents and the simulation both ask here.

``lost_disks`` says which VMs need a restore, and ``free_space`` how much a site can take. ``choice`` picks the backup
and the site. ``designer.infrastructure.backup`` gives the times.
"""
