"""The process around the window: background jobs, garbage collection and the single running instance.

``background`` is the module that other code uses. It runs jobs on threads, and heavy ones in a process (``worker``).
With ``shared_designs``, such a process keeps a project's designs from one job to the next.

Findings, simulations and comparisons run on two threads. Documents and large designs go to a worker process, where the
system gives one, and Compare gives each large variant its own. Each kind of request is numbered, so that stale results
are dropped. The job of a killed worker starts again in a new one.
"""
