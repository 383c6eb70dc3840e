"""The canvas of Design mode, on which the shown variant is drawn and edited. Start with ``design_canvas``.

The canvas keeps no model of its own. After each change, ``drawn_variant`` has :mod:`designer.drawing` compose a new
``Scene``, and ``rendering`` repaints the items that differ from the last one. ``picture_view`` zooms and scrolls.

In the other direction, ``canvas_view`` passes mouse and key events to the active *tool* (``tools``), which turns a
gesture into an edit command. While the user is placing a node, for example, the tool *previews* the command: the canvas
shows the design as the command would leave it. The click *commits* the command through the controller.

Selection outlines, guides and handles are *adornments* (``overlays``). They are not part of the scene, so no export
contains them.
"""
