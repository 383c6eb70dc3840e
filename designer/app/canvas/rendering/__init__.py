"""Painting a ``Scene`` with Qt. Start with ``canvas_scene``.

It keeps a ``CanvasItem`` for each item of the scene, compares a new scene with the last, and reports the areas that
differ. ``pixel_cache`` repaints only those, and ``qt_marks`` draws the marks with a ``QPainter``.
"""
