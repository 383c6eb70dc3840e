"""What could change the recommendation: the guesses that still decide it (docs/compare.md#open-questions).

Our rates and default targets are guesses, and the architect can replace them with prices and the client's answers.
Each of ``targets``, ``storage``, ``routes``, ``prices``, ``support`` and ``distance`` asks a ``question`` while its
guess matters, and ``selection`` picks those that are shown. They read the ranked variants, and build no new ones.
``single_servers`` adds the one target whose cost no proposal shows. Every price comes from ``deciding_price``.
"""
