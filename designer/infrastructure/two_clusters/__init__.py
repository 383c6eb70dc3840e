"""Designs with two separate clusters, of which one replicates its VMs to the other.

The product is Hyper-V Replica, or another that the architect names. The *primary* cluster runs the replicated VMs, and
the *standby* holds their replicas, which are off until a failover. Each cluster has its own quorum.

The project stores both as one ``Design``, but quorum and restarts are worked out for one cluster at a time.
``clusters`` therefore derives a single-site design for each site: a 3+2 design becomes a primary of three nodes and a
standby of two. Code that loops over ``each_cluster(design)`` works for every architecture, because a design with one
cluster is returned as it is.

Start with ``clusters``. ``links`` finds the links that carry the replication, and ``sizing`` the bandwidth, space and
time that it needs. Storage Replica is a different product, and belongs to :mod:`designer.infrastructure.storage`.

The evaluator, the engine, the rules and the availability model run on each of the two derived designs.
``resilience.evaluation.two_clusters`` joins the verdicts, and ``resilience.failover.replica_failover`` decides for all
of them where and when the replicas start. Counting the votes of the whole design raises an error, so that no output
can treat it as stretched.
"""
