"""The rules for where and when a VM restarts. Start with ``options``, and then read ``placement``.

Five words describe where a stopped VM goes:

- An *option* is a node on which the VM could start, with what its storage needs there first, such as a swap of R1 and
  R2 (``options``, ``storage_plan``). Options ignore memory.
- A *shortlist* is an ordered list of one VM's options. The VM takes the first option that has room, and turns to its
  next shortlist only if there is none (``vm_failover``).
- A *wave* is a set of VMs that are placed together: first those that start at once, then those that wait for a resync,
  then those that an administrator starts (``placement``). A VM's option decides its wave.
- A *claim* ties a LUN that several VMs share to the side on which the first of them runs. It removes the options at the
  other side for the rest (``cluster.storage_affinity``).
- A *preemption* saves VMs of lower priority to make room for the VM (``preemption``).

Suppose that a site is lost, and two of its VMs share a LUN. Each has one option for every node of the other site. If
the storage fails over automatically, both are in the first wave. The first VM takes a node and claims the LUN for that
site, and the second chooses among the nodes there that still have room.

``representatives`` groups the VMs that fail over alike, so that their options are worked out once. ``durations``,
``pausing``, ``resync`` and ``resync_wait`` give the times. ``dependencies``, ``failed_resources`` and
``pending_timeout`` say when a group's own resources keep it offline. ``replica_failover``, ``replica_logs`` and
``switch_order`` serve designs with two clusters.
"""
