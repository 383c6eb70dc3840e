"""Size new clusters for the VMs of an inventory, instead of keeping its hosts (docs/sizing.md).

A ``Target`` (:mod:`designer.importing.target_options`) is what the user asks of the new cluster, and may leave much
open. ``proposal`` settles the product, the Windows version and the node counts as a ``TargetPlan``, without building a
design, which is enough for a preview. ``variants`` then builds a design for each size in the plan.
"""
