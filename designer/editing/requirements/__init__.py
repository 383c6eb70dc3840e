"""The client's facts: what they are, how they are stated, and where the variants differ in them.

A *fact* is something that the client states, such as a VM, an RTO or the distance between the sites. A *choice*, such
as the node count, belongs to one variant. Each variant stores its own copy of the facts; ``revision`` keeps them equal.

- What the facts are: ``fact`` and ``table``; ``vms``, ``tiers``, ``surroundings`` and ``primary_site``.
- Stating them: ``commands``, ``tier_commands``, ``add_backup``, ``site_swap``, ``third_site`` and ``inventory_update``.
- In each variant: ``inheritance`` gives them to what is new, and ``differences`` compares them.
- Equipment is no fact, but ``like_for_like`` finds where it distorts a comparison.
- Stored projects: ``out_of_date`` finds their stale values, and ``imported_texts`` what an import wrote.
"""
