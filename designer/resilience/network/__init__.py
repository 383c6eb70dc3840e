"""Migration paths, link quality, bandwidth sharing and the pre-copy model.

``precopy`` models the rounds of a live migration, and ``fair_share`` divides a link max-min fairly.
"""
