"""Update from inventory: what a newer inventory changes in the VMs and in the stored notes.

Start with ``plan``, which holds the command. ``identity`` finds the VMs of the last import in the new inventory, and
``vm_update`` overwrites only the values that the inventory holds: a VM gets its new memory, but stays on its node.
"""
