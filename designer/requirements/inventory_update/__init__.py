"""Update from inventory: what a newer inventory changes in the VMs and in the stored notes."""
