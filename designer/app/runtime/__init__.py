"""The process around the window: background jobs, garbage collection and the single running instance.

``background`` is the module that other code uses. It runs jobs on threads, and heavy ones in a process (``worker``).
With ``shared_designs``, such a process keeps a project's designs from one job to the next.
"""
