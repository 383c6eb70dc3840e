"""One event in all variants, as one film: what happens, its course in each variant, the cards and the curves."""
