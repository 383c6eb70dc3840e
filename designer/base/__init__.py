"""The values and small tools that every other package builds on. Nothing here knows how a cluster works.

Almost all data in the program is immutable, and an edit makes a changed copy. There are two main kinds of value: a
``Frozen`` model (``frozen``) is validated and saved in the project file, and a frozen msgspec ``Struct`` exists only in
memory (``replace`` copies it). Because a value never changes, whatever is computed from it can be cached with it: by
``cached_property`` (``lazy``), or by ``memoize`` where the question has arguments.

Text is a value too. ``msg("Node {node} fails", node="P1")`` returns a ``Message``, which stays untranslated until the
window, the terminal or a document renders it (``texts``). ``units`` makes such messages for times, sizes and rates, and
``quantities`` reads them as they are typed. A request that cannot be done raises a ``DesignerError``, with a message
and a stable code (``errors``). Independent jobs go to a ``JobMap`` (``job_map``), which may use ``processes``.
Only large projects hand out jobs: the search of each product in Propose, and the runbook's rehearsals in an export.

Read ``frozen`` and ``texts`` first.
"""
