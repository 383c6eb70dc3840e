"""The overview diagram of a design: where its symbols stand, and the lines between them. Start with ``compose``.

- The *placing* is the rectangle of every symbol: where the user put it, or else where the automatic layout does
  (``placement``).
- The *wiring* is the set of routed and labelled lines. ``links`` holds it, ``lan_lines``, ``san_lines``,
  ``replication_lines`` and ``storage_links`` add to it, and ``link_cache`` keeps it while its inputs are unchanged.
- The *least text* is the smallest text size allowed. It grows as the diagram is shown smaller, so that text stays
  readable, and symbols leave out what no longer fits (``legibility``, ``node_groups``).

``miniature``, ``thumbnail`` and ``sketch`` draw small pictures of a design with a layout of their own.

A name is never dropped: ``Lettering.whole`` wraps it, and then sets it smaller. Any other text that is shortened
remembers its wording, which ``graphics.whole_names`` writes out for paper and slides.
"""
