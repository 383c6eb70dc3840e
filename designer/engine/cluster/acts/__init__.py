"""The handlers that perform the stages of migrations, restarts and resyncs.

When a stage begins, :mod:`designer.engine.operations.procedures` looks up its act and calls the handler with the event
context, the procedure and the stage. A handler changes the state and usually records a step: ``guest.pause``, for
example, pauses the VM for the blackout. It need not schedule the next stage. If the procedure cannot continue, as
after a failed precheck in ``checks.py``, the handler ends it.
"""
