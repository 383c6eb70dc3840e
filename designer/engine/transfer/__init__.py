"""How long data takes to cross the links: the memory of live migrations, resyncs and replication flushes.

``resync.py`` says how much a pair has to copy, and starts its resync. ``bandwidth.py`` divides each link among the
transfers that use it, and reschedules them when their shares change. If a second migration starts over the same link,
for example, the first continues at half the bandwidth, and its remaining rounds are planned again.
"""
