"""The Compare page, which shows the results of :mod:`designer.comparison`. Start with ``compare_page``.

A large comparison takes a while, so the page fills in stages: the failure rows, the recommendation, its risks, and
then the detailed ``tabs``. ``comparer`` orders the stages and signals each result, and ``compare_job`` has the
functions that run in the background.
"""
