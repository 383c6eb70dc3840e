"""The Simulate page, which plays a scenario on the shown variant. Start with ``simulate_page``.

The user chooses one of the ``scenarios``, and ``simulation_job`` computes the whole run in the background. Playing it
only moves a cursor through the finished steps (``playback``), and the ``views`` show the moment at that cursor. A fault
that is injected during playback *forks* the run: the scenario is computed again with that fault added.
"""
