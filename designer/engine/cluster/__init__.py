"""What the Cluster service does: membership, resiliency, restart policy and recovery.

When a node fails, ``membership.py`` plays the missed heartbeats, the regroup and the decision on quorum.
``recovery.py`` then finds the groups that should be online, chooses a node for each and starts its restart. Read these
two first. ``isolation.py`` and ``pausing.py`` add the compute and storage resiliency of Windows Server 2016 and later,
and ``restart_policy.py`` handles the failure of a single resource.

Votes and the nodes that can take a VM come from :mod:`designer.resilience`; this package adds the course in time.
"""
