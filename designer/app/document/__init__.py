"""The open project, which the window calls the *document*, and what follows its changes.

Start with ``document_controller``. ``live_checks`` runs the design rules after a change, ``autosave`` writes the
journal, and ``file_watch`` notices when another program changes the file. The design document that the client gets is
something else: its page is in :mod:`designer.app.modes.document`.
"""
