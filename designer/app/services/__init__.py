"""Services that widgets share, such as preferences, icons, presets, notices and file dialogs.

Start with ``context``: a widget is given an ``AppContext``, which holds the language, the colours and the services that
have state.
"""
