"""The three generated scenarios: Patch night, Planned site outage, and Disaster and return (docs/runbook.md).

They are read from the procedures, whose steps carry the actions that they stand for. So a procedure that would stop
the cluster stops it here too. ``generate`` picks the procedures and adds the power-offs, the failure and the waits.
``administrator`` carries the actions out in a simulation, and reacts to what they leave.
"""
