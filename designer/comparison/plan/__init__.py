"""The plan of work that leads from Today to a variant that changes it (docs/today.md).

The plan starts from the list of differences between the two designs. ``work`` says which kind of work each field stands
for, and ``tasks`` collects the differences into tasks, each a real change of the design (``edits``). ``order`` carries
the tasks out on a copy of Today, and asks ``outages`` whether the cluster keeps running. ``steps`` joins similar tasks
into the steps that the documents and the runbook print, with the texts of ``wording``.
"""
