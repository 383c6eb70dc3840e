"""The failure evaluator: the outcome of a failure, without simulating time.

Given a design and a failure such as ``site:site-p``, it says whether the cluster keeps quorum, where each VM runs
afterwards, after how long, and with what loss of data. ``cluster`` describes the cluster's state and its faults,
``failover`` holds the rules by which a VM restarts, and ``evaluation`` applies them to one failure. ``network`` has the
paths and times of migrations, and ``migration`` estimates those of a design's VMs. The simulation engine asks the same
rules. Start with ``evaluation.verdict``.

A design is judged in three ways. This package gives the settled result of one failure, ``engine`` its course in time,
and ``analysis.availability`` the probability of all failures together. All three share the rules of reachability and
storage. The availability model has its own vote count, which SCRAM and a Monte Carlo estimate check.
"""
