"""What the actions of :mod:`designer.app.commands.actions` do, in one class for each menu or subject.

A class's ``bind`` connects action ids to its methods. ``action_context`` and ``applicability`` collect the state from
which actions are enabled or refused.
"""
