"""From the client's facts and a variant's choices to a design, in five steps.

1. Choices: ``extent``, ``storage_choice`` and ``storage_plans`` say what can be chosen, and read it from a design.
2. ``structure`` makes the elements that the choices call for.
3. ``network`` cables and addresses them.
4. ``generate`` places the VMs and gives every automatic value, with the steps in ``sizing``.
5. ``auto_layout`` and ``carried_layout`` position the symbols.

``blueprint`` takes these steps for a new design, with the values of ``advice``. ``variants`` takes them for another
shape or product of an existing one; ``reshape`` does so without step 4. No step calls these four.

A design holds the client's facts, such as the VMs; the variant's choices, such as 2+2 on active-active arrays; and the
values that the architect has set, such as one server's memory. ``generate`` gives all the rest, after every edit. With
a firm's price list it chooses among the design's ``listed_sizes``, which ``editing.revision`` puts in the order of
their cost. So this package knows no prices.
"""
