"""Complete an imported design with all that the collector has read about the cluster.

A list of hosts gives nodes and VMs, and the rest of its design is assumed. The collector's file says much more, so its
design then takes the collected ``settings``, ``roles``, ``volumes`` and ``networks``. ``matching`` finds the design's
node or VM for each one in the file.
"""
