"""How a design's equipment works, before any question of quorum or of restarting a VM.

``topology`` says what still reaches what when components are down, and ``storage`` what a failure does to the copies
of a volume. ``two_clusters`` derives a design for each cluster where one replicates its VMs to the other. ``backup``
sizes the repositories and times the restores.
"""
