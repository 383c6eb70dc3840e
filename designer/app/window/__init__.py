"""The main window, and the objects that own it.

The process has one ``Shell`` (``shell``), with a ``Workspace`` (``workspace``) for each open project. A workspace owns
the project's controller, autosave and ``MainWindow`` (``main_window``). Only one window is visible; the other projects
appear as its tabs. Read them in that order.

Widgets do not translate or recolour themselves. After a change of language or theme, the workspace builds a new window
around the same controller, so the project and its undo history stay.
"""
