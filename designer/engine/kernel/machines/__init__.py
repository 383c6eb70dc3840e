"""The state machines of nodes, resources, VMs, links, pairs and the witness.

Each is a table from a state and a trigger to the next state; ``table.py`` defines the form. A resource that is offline
and gets ``BRING_ONLINE``, for example, becomes online pending. A combination that a table neither lists nor ignores
raises an error, because it is a bug in the engine.
"""
