"""The explanation of each step: what happens, why, what would happen otherwise, and the source of the rule.

A handler calls a function such as ``movement.explain_completion``, and records the ``Narration`` that it returns as a
step. The narration also gives the step its ``StepKind``, which the film reads. There is one module for each subject;
``storage.py`` chooses the wording that differs by kind of storage. S-numbers refer to docs/sources.md.

Every sentence must be true in each state in which its step can be recorded, also with no running VM, node or array. A
text says what happens in this step. A why gives the rule, or a reason that the caller has checked. Neither predicts.
"""
