"""What the commands share, so that every edit leaves a consistent design.

Start with ``lookups.in_design``, which applies a change to one design and lets its network, drawing and label follow.

- Adding: ``new_elements`` and ``naming`` make an element. ``auto_wiring``, ``auto_storage`` and ``cabling`` add what it
  needs, such as the SAN paths of a new node.
- Removing: ``removal`` also takes away what depends on an element. ``stale_scenarios`` says what a scenario then lacks.
- Refusing: ``allowed_connections`` says what may be linked, and what may stand where.
"""
