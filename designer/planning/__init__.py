"""From the client's facts and a variant's choices to a design, in five steps.

1. Choices: ``extent``, ``storage_choice`` and ``storage_plans`` say what can be chosen, and read it from a design.
2. ``structure`` makes the elements that the choices call for.
3. ``network`` cables and addresses them.
4. ``generate`` places the VMs and gives every automatic value, with the steps in ``sizing``.
5. ``auto_layout`` and ``carried_layout`` position the symbols.

``blueprint`` takes these steps for a new design, with the values of ``advice``. ``variants`` takes them for another
shape or product of an existing one; ``reshape`` does so without step 4. No step calls these four.
"""
