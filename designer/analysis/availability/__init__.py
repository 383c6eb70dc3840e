"""Annual downtime: how many minutes a year a VM is down, and why. Start with the ``Study`` in ``assess``.

Each component fails and is repaired at the rates that its MTTF and MTTR give. If a node fails twice a year and its VMs
restart in 3 minutes, for example, it costs each of them 6 minutes a year. ``logic`` says what every combination of
failures does to a VM. A study weighs the likely combinations in a truth table, and builds binary decision diagrams
(BDDs) only for the questions that need all of them.

``outages``, ``durations``, ``stranded``, ``standby`` and ``patching`` work out the minutes, and ``approximations``
lists their shortcuts. ``importance`` and ``uncertainty`` say what the result depends on.
``monte_carlo``, ``dynamic_votes`` with ``markov``, and the export in ``open_psa`` serve to check it by other methods.
"""
