"""The values that every picture is made of. Start with ``marks``, and then read ``scene``.

A mark has a shape from ``geometry``, and colour roles and strokes from ``ink``. A ``Lettering`` (``lettering``) turns
a message into text marks: it translates it, measures it with a ``ruler``, and elides or wraps it. The ruler reads the
bundled fonts and not the system's, so a diagram has the same layout on every machine, with or without Qt.
"""
