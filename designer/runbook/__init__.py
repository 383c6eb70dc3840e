"""The procedures by which administrators build a design and operate it through failures (docs/runbook.md).

A ``Runbook`` is a list of *procedures*, such as Build or the recovery from a lost site. A procedure is a list of
*steps*. A step has an owner, and any of commands, checklist *points*, read-only *checks* and exit criteria. The
*dialect* is the generation of PowerShell cmdlets that the commands use; by default it is that of the oldest node.

The runbook is first built as such values, and then written as a Markdown checklist, a PowerShell script (``writers``)
or a chapter of the document. Read ``steps`` for the values, and then ``assemble``.

``assemble`` asks ``by_architecture`` which procedures the design has. They are written in ``procedures`` and
``two_clusters``, with the build steps of ``provisioning`` and the storage steps of ``products``. For a stretched
cluster, ``timing`` first plays the moves and failures in the engine. The procedure for a lost site, for example, thus
knows whether quorum must be forced, and how long the recovery takes.

A step also carries the actions that it stands for in a simulation, from which ``scenarios`` are generated.
"""
