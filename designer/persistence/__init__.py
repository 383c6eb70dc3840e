"""Reading and writing the project file, and keeping the user's work through a crash or a damaged file.

A project file is JSON with a *schema* number. Start with ``files``, whose ``load`` and ``save`` are what most callers
need. Loading reads the bytes, ``codec`` parses them, ``migrations`` upgrades an older schema, and the model validates
the result. Saving writes a temporary file and renames it, so the file is always either the old or the new version.

Each way of losing work has its own remedy:

- A bad save: ``files`` keeps the last five versions as *backups*.
- A crash: the *journal* holds the unsaved project, in a separate file (``journal``).
- Changes discarded by mistake: their journal is kept for a while (``discarded``).
- A damaged file: ``salvage`` recovers the valid parts, with ``fragments`` and ``placeholders``.

``lock_note`` tells a second user that the project is open, and ``folders`` writes the files of an export together.
The user's shortcuts, presets, templates and log are stored by ``key_sets``, ``user_presets``, ``template_file`` and
``log_file``.
"""
