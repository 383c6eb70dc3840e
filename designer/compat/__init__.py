"""Keeps scripts that were written against earlier releases working, with a ``DeprecationWarning``.

When a released module or name moves, no forwarding file stays behind. The move is entered in the tables of
``old_names``, and the import hook in ``importer`` resolves it. ``import designer.analysis.addressing``, for example,
warns and returns the module ``designer.analysis.rules.addressing``.

The other modules hold released code that the program no longer needs, and to which those tables point. The rest of the
program never imports them: ``designer/__init__.py`` only installs the hook.
"""
