"""Design rules and their findings, sizing figures, and availability.

A *rule* (``rule``) checks one thing about a design, for example that the VMs of one service have anti-affinity. Each
breach is a *finding* (``finding``), with a remedy and its ``sources``. Start with ``run``, which checks a design
against all the ``rules``, applies its waivers and merges the findings with ``shared_causes``.

``figures`` and ``headroom`` compute the numbers that the rules and the documents share, and ``availability`` the annual
downtime. ``design_cache``, ``renaming`` and ``single_verdicts`` keep results through the edits that cannot change them.
"""
