"""Present: the slides of the documented variant, in a full-screen window of their own."""
