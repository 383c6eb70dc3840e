"""The *actions* of the menus, the toolbar and the command palette, with their shortcuts. Start with ``actions``.

An action is a row of one table, with an id such as ``edit.undo``, a text, keys, and a *need* that says why it is
disabled. Menus and the toolbar name actions by id, and :mod:`designer.app.action_handlers` binds each id to a method.
The undoable edit commands are something else, and are in :mod:`designer.editing.commands`.
"""
