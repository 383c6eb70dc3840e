"""The evaluation of a failure: its verdict, the explanation, and the failure matrix. Start with ``verdict``.

A ``Case`` is one failure of a cluster in a known condition. Once the votes are counted, the VMs are decided in steps.
The steps share one mutable ``RecoveryState`` (``recovery``), which holds the verdicts so far and the memory in use. The
first step creates it, and each later step reads what the earlier ones have entered, so their order matters:

1. ``staying`` finds the VMs that keep running, and those that only pause while their storage fails over.
2. ``restarts`` places the stopped VMs on nodes.
3. ``start_times`` gives them their recovery times, and ``displaced`` adds the waits that preemption causes.
4. ``restarts`` fails over the groups with a faulty resource, and ``disconnected`` moves the VMs without a network.
5. ``settling`` reads the cluster's new ``Condition`` from the state. A further failure starts from that.

If node P1 fails, for example, step 1 decides all VMs but those of P1, step 2 finds nodes for these, and step 3 says
when they run. The state is then dropped; ``summary`` sums up the VMs' verdicts in an immutable ``Verdict``, and
``reasons`` words it. ``matrix`` evaluates all the ``standard_events``, and ``two_clusters`` joins the verdicts of a
design with a standby cluster.
"""
