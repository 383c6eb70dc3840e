"""The one assessment of a design, which Compare, the terminal, the window and the documents all show.

The evaluator says what a failure does to each VM. This package draws the conclusions that a client asks for, so that
no output draws its own. Start with ``assess``: an ``Assessment`` offers them, and computes each on first use.

Suppose that the primary site is lost and its 40 VMs restart at the other site within 6 minutes. That is an *effect*,
which holds only facts. Set beside an RTO of 5 minutes it gives a *target check*, which here is missed. A class of
failure that leaves VMs down or loses data is a *risk*, and a change that helps against it is a *remedy*.

- Effects: ``effect`` defines them, and ``effects`` makes them from verdicts. ``sequences`` and ``node_pairs`` add
  double failures, and ``survivors`` and ``memory_left`` say what is left afterwards. ``worst_case`` chooses the one
  failure that stands for its kind, and ``event_result`` keeps a result together with the event that shows it.
- Recovery: ``recovery`` is the one account of a failure for all VMs or a tier, and ``recovery_texts`` words it.
  ``failure_answers`` puts the words into cells, ``failure_lines`` into a table's lines, and ``main_failures`` into
  the summary. ``ransomware`` is a failure without a verdict.
- Targets: ``targets``, with ``shortages`` and ``available_bandwidth`` for those that follow from the workload and the
  link. ``tier_downtime`` splits the annual downtime.
  ``fit`` sums them up for the Requirements page, with ``fixed_sizes``, and
  ``assumed_targets`` says which nobody has stated.
- The table of requirements: ``requirement_table`` gives each subject one result and one status, for every output.
- Risks: ``failure_classes``, ``like_failures``, ``likelihood``, ``risks`` and ``remedies``.
- Figures: ``downtime``, ``blackout``, ``demand``, ``site_link``, ``evacuation``, ``hardware``, ``settings`` and
  ``sizing_table``.
- Other wording: ``conclusion`` and ``drawbacks`` for a whole design; ``outcome_words``, ``failure_names`` and
  ``failure_rating`` for a verdict; ``risk_texts`` and ``target_texts``; and ``by_architecture``.

Only the full failure matrix, the table of votes and the runbook read the evaluator's verdicts themselves. Compare's
overview and the short high-level design need no full matrix, because ``node_pairs`` judges one pair of each class.

An assessment outlives an edit of names or prices: ``Assessment.carried_over`` keeps what does not depend on prices, and
``analysis.renaming`` puts the new names into its messages. Tests compare that with a fresh evaluation.
"""
