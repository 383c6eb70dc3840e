"""The reactions to faults, repairs and administrator requests, and the interpreter of procedures.

``designer.engine.step.react`` calls into this package for most events. ``faults.py`` applies a fault or a repair, and
``replication.py`` then lets the pairs react. ``interruptions.py`` decides what a fault does to a migration or restart
in progress.

``requests.py`` hands an administrator's action to its module: ``movement.py`` and ``volume_move.py`` for single moves,
``maintenance.py`` for those of many VMs, ``power.py`` and ``guest_power.py`` for a shutdown or start, and
``settings.py`` for votes and the preferred array. Beside each operation stands a function that says why it is refused.

Whatever takes time is started as a procedure. ``procedures.py`` is the interpreter that runs the stages of these
procedures. Its table ``_ACTS`` names the handler of each act; those for VMs, groups and pairs are in
:mod:`designer.engine.cluster.acts`.

"Drain" has two meanings. To drain a node (``MovementKind.DRAIN``) is to move its VMs away. ``Act.DRAIN``, ``drain_us``
and ``drain_kib`` concern a replication flush, in which a pair sends its unreplicated writes before its roles change.
"""
