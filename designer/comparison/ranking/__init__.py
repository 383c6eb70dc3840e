"""How variants are ranked: the figures of the overview rows, their order of importance, and their wording."""
