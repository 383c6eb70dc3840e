"""The client's facts, stated once: their table, how an edit reaches all variants, and what follows from it."""
