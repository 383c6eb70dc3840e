"""The path of an edit, from a command to a project whose variants are all in line with it.

If the architect types 30 % growth in one variant, every variant that had the same growth gets 30 %, and larger servers
if it needs them. Start with ``revise``, which takes every edit through these steps:

1. The command is applied. A proposal that it edits becomes the architect's own (``proposals``).
2. New variants and elements get the facts that the others have (``requirements.inheritance``).
3. Changed facts are repeated in the variants that agreed on them (``sharing`` and ``link_rates``).
4. The automatic values are generated again (``following``). The commands in ``regenerate`` do that on request.
5. The backup's ``repositories`` are drawn, and each price stays with its part (``repository_prices`` and
   ``sufficient_quotations``).

``price_lists`` makes the command that loads a price list or a quotation (``quoted_prices``), and words its result.
"""
