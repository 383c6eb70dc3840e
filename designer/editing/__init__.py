"""Edits as commands, with undo, clipboard and quick fixes.

A project is immutable, so an edit is a *command*: a small value whose ``apply`` returns a new project, or raises
``EditRefused``. For example, ``SetProperty("two-plus-two", "p1", "memory_mib", 524_288).apply(project)`` returns a
project in which the node P1 of that variant has 512 GiB. Undo keeps the previous project, so no command has an inverse.

Start with ``undo.command`` for the protocol, and ``commands.properties`` for a typical command. ``support`` and
``layout`` hold what the commands share. ``fixes`` finds the command that resolves a finding, and ``next_steps`` those
that complete a half-drawn design. ``hardware`` lists what an edit has changed in the equipment, and ``side_effects``
the elements that it has added, removed or moved.

A command changes one variant. ``requirements`` says which of its values are the client's facts, and ``revision`` then
carries those to the other variants. ``cluster_enabler`` performs the steps of Cluster Enabler Manager.
"""
