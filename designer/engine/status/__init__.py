"""How things stand in a state of a run, and how a run ends. Window, film, terminal and documents ask here.

``facts.py`` is the only reader of a state: it turns one into facts such as "P1 has failed" or "VM-01 is paused".
``run_status.py`` counts and words the facts of one state, and ``ending.py`` adds what a client needs of the run's past.
The film's captions come from the changes of the same facts. Only ``kernel.guest_status`` decides whether a VM runs.
"""
