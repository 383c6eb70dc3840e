"""The steps of :func:`designer.planning.generate.generate`, which place the VMs and give the automatic values.

Most steps take a design and return it with one kind of value generated. They leave a *fixed* value alone: one that the
architect has set, or a size of equipment that the client owns. For example, ``with_sized_nodes`` gives each node the
memory and CPUs that it needs after growth and the worst failure, but a node with 768 GiB typed in keeps that memory.

Read ``generate`` first, for the order. The steps are in ``votes``, ``placement``, ``distance``, ``csv_packing``,
``capacity`` (volumes and drives), ``nodes`` and ``links``. The other modules work out what is needed, and change no
design. The formulas are in docs/model/sizes.md.
"""
