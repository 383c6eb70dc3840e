"""What a diagram shows besides the design: the state of a run, findings, and differences between variants.

``overlay`` converts a moment of a simulation into a ``DisplayState``, with which the diagram is composed. ``badges``
and ``differences`` instead add their items to a finished scene.
"""
