"""Which of the advised cluster settings were typed or collected.

A new design gets three settings that differ from Windows' defaults: a shorter resiliency period, a shorter DNS TTL and
a preferred site. A cluster that exists need not have them, so marking it as Today takes this advice back. The value
alone cannot show whether a period of 10 s is advice or a fact, and so the cluster lists its ``entered_settings``.
"""

from operator import attrgetter

from designer.model.design import Design
from designer.model.policy import ClusterSettings

RESILIENCY_PERIOD = "resiliency.period_s"
DNS_TTL = "access_point.host_record_ttl_s"
PREFERRED_SITE = "quorum.preferred_site"
ADVISED_SETTINGS = (RESILIENCY_PERIOD, DNS_TTL, PREFERRED_SITE)

_WINDOWS_DEFAULTS = ClusterSettings()


def with_entered(design: Design, *paths: str) -> Design:
    """Record that the present values of these settings are facts. Windows' default needs no such record."""
    cluster = design.cluster
    entered = []
    for path in ADVISED_SETTINGS:
        read = attrgetter(path)
        if path in cluster.entered_settings and path == RESILIENCY_PERIOD:
            entered.append(path)  # also at Windows' default, which the documents would otherwise call an assumption
        elif path in (*paths, *cluster.entered_settings) and read(cluster) != read(_WINDOWS_DEFAULTS):
            entered.append(path)
    if tuple(entered) == cluster.entered_settings:
        return design
    return design.evolve(cluster=cluster.evolve(entered_settings=tuple(entered)))


def with_collected_period(design: Design) -> Design:
    """Record that the resiliency period was read from the cluster, even if it is Windows' default."""
    known = {RESILIENCY_PERIOD, *design.cluster.entered_settings}
    entered = tuple(path for path in ADVISED_SETTINGS if path in known)
    return design.evolve(cluster=design.cluster.evolve(entered_settings=entered))
