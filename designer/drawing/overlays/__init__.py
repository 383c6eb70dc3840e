"""What a diagram shows besides the design: the state of a run, and findings.

``overlay`` converts a moment of a simulation into a ``DisplayState``, with which the diagram is composed. ``badges``
instead adds its items to a finished scene.
"""
