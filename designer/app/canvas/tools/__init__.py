"""The canvas tools, which turn mouse and key events into edit commands. One is active at a time.

A tool works through its ``ToolHost`` (``host``): it asks what lies under the pointer, previews a command during the
gesture, and commits it at the end. Read ``tool`` for the events, and then ``place``, which is a short example.
"""
