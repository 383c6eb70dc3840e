"""The table of requirements: what is required of a variant, its one result, and what the client must still do.

Whatever states a verdict, a downtime, a data loss or a need quotes a row of this table (docs/model/assessment.md). Say
that the Gold VMs must run again within 1 min of a lost site, and take 2. The row "A site is lost: Gold" then has the
result "VMs fail over to the other site (automatically, in 2 min)", the status *missed*, and the action "Agree on 2 min
of downtime, or have the design changed". The summary prints it as an open point, and Compare in the variant's column.

``table`` collects the rows of one variant, and ``row`` defines them. The modules named ``…_row`` and ``…_rows`` make
them, with the ``actions``. ``failure_results`` words a row's worst failure.
"""
