"""Upgrades of older project files, one schema at a time.

A file of schema 9 passes through ``v009_to_v010``, then ``v010_to_v011``, and so on to the current schema. ``chain``
runs the steps, and states the rules for writing one.

What an upgrade does not keep as it is:

- A document's `status` of Final becomes For review, since only issuing makes a document Final.
- A version's `has_earlier_cost_form` and `out_of_date` are dropped. They served to print it again in a later release.
- An element's `cost` and `cost_per_year`, and a design's sums for `licences` and `other` costs, become typed prices and
  named costs. So do the typed `items` for other costs and for an array of any capacity. ``older_prices`` explains it.
- What was `outside_bill` is typed as 0, and a price's `carried_from` is dropped. A named cost of 0 mentions either.
- The stationery's `differences` are dropped. They were warnings about a PDF that is now printed as a picture.
- The project's `priorities` and a replication link's `growth_percent` are dropped. They had no effect.
- A design's `records_set_values` is dropped. Where it was false, the values that differ from generated ones become set.
- The sentences in which an import described its sizing leave the `registers`, a variant's `description` and the
  `translations`. Their growth and vCPUs per core become facts.
- A passage's `edition` and `facts` are dropped. Wording of a text that was rewritten, or that has facts, is to check.
- The wording of a passage that is no longer generated moves into its chapter's text.
- A decision's `options` and `weights` become paragraphs of its reason, or further rows if it cannot hold them.
- A scenario's `is_listed` is dropped, so a hidden scenario becomes an ordinary saved one.
"""
