"""The table of requirements: what is required of a variant, its one result, and what the client must still do.

Whatever states a verdict, a downtime, a data loss or a need quotes a row of this table (docs/model/assessment.md). Say
that the Gold VMs must run again within 1 min of a lost site, and take 2. The row "A site or its storage is lost: Gold"
then has the result "2 min, automatic", the status *missed*, and the action "Agree on 2 min of downtime, or have the
design changed". The summary prints that row as an open point, and Compare in the variant's column.

``table`` collects the rows of one variant, and ``row`` defines them. ``failure_rows``, ``move_rows``, ``link_rows``,
``capacity_rows`` and ``condition_rows`` make them, with the ``actions``. ``failure_results`` words the worst failure of
a row. ``designer.comparison.requirements`` adds what needs the other variants, so outputs take the table from there.
"""
