"""Answer "what would be better?" by trying small changes on the variants (docs/model/ranking.md#improvements).

Say a 2+1 cluster has no witness, so that an administrator must restart its VMs after a lost site. The search tries a
witness at a third site, and then that witness with equal votes. The second design recovers automatically and misses no
further target, so it becomes an ``Improvement``: a short text, and the variant that the architect can add.

``settings``, ``set_values`` and ``node_counts`` only make changed designs, which are called candidates. ``judge`` says
what a candidate gains, and ``wording`` puts that into words. ``search`` decides what is tried on which variant, and
orders the results. ``remedy`` asks the same question about one variant, for its table of requirements.
"""
