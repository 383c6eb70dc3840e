"""The kinds of storage.

Each class overrides only what differs from its base::

    StorageKind              a LUN on one array, without a second copy
        SiteVolume           a volume in one site's pool, without a copy at the other site
        CampusPool           one pool over two racks
        Replicated           a source and a replica, with the states of their pair
            ActiveActive     both arrays are writable
            ArrayPair        arrays with the roles R1 and R2, swapped from outside the cluster
                ClusterEnabler   the same, swapped by a cluster resource
            StorageReplica   the nodes replicate between arrays
                StretchedPools   the nodes replicate between a pool at each site

A kind has no state: its methods are given the design, the volume and what is down. Read ``replicated`` first.
"""
