"""The *story*: the conclusions for the client, in the same words in the design document and on the slides.

Open ``headlines`` first. A headline, such as "A failed server loses no data", is a slide's title and the first
sentence of a chapter. ``advice`` gives the recommendation with its reasons, and ``option_rows`` the figures beside
it. The story is not the *storyboard*, which is a row of pictures from a simulation.

The summary's three figures come from ``key_figures``. To see how a change reads, look at
``tests/golden/summaries-en.txt`` and ``tests/golden/failures.txt``.
"""
