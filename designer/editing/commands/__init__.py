"""The edit commands, in one module for each subject.

A command is a record of ids and new values, with a ``label`` for the Undo menu. One that changes a single design
usually derives from ``DesignCommand`` and implements ``_edit``. The most used are in ``elements`` (add, remove,
rename), ``properties`` (set a field), ``connections`` (links), ``placement`` (the drawing) and ``variants``.
"""
