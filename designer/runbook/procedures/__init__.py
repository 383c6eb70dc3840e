"""The procedures of one cluster.

``building`` builds it. A stretched cluster also has the planned move and the failback (``moving``), and the loss of a
site or of the links (``incident``). ``within_site`` has the procedures of a cluster at a single site.
"""
