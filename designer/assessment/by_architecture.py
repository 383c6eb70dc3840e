"""How each architecture names its failures and their harm."""

from collections.abc import Iterable

from designer.analysis.outage_causes import Cause
from designer.base.texts import Message, as_message, msg, msg_in
from designer.infrastructure.storage.lookup import kinds_of
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.health import is_copy_behind
from designer.model.site import Site, SiteRole
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.misfit_texts import LACKS
from designer.resilience.evaluation.summary import Verdict, changes_site

_SITES = {
    SiteRole.PRIMARY: msg_in("what fails", "the primary site"),
    SiteRole.SECONDARY: msg_in("what fails", "the secondary site"),
}
REPLICATION_STOPS = msg("replication stops")
_LESS_REDUNDANCY = msg("redundancy reduced")
_RESYNC_DUE = msg("replicas need a resync")
REPLICAS_LAG = msg("replicas fall behind")
PROTECTION_SENTENCES = {
    REPLICATION_STOPS: msg("Replication stops."),
    _LESS_REDUNDANCY: msg("The data has fewer copies until the repair."),
    _RESYNC_DUE: msg("The replicas must be resynchronized."),
    REPLICAS_LAG: msg("The replicas fall behind."),
}
"""Each note on the data's protection as a sentence."""
_MECHANISMS = {
    Cause.NOT_CLUSTERED: msg("Only clustered VMs are restarted."),
    Cause.NO_NODE: msg("No server is left."),
    Cause.QUORUM: msg("The cluster loses quorum."),
    Cause.MEMORY: msg("The other servers have too little memory."),
    Cause.PROCESSORS: LACKS[Misfit.PROCESSORS],
    Cause.VERSION: LACKS[Misfit.VERSION],
    Cause.NO_OWNER: msg("No possible owner is left."),
    Cause.NO_RESTART: msg("The failover settings prevent a restart."),
    Cause.TIMEOUT: msg("A resource does not come online in time."),
    Cause.DOMINO: msg("Domino mode blocks the storage at both sites."),
    Cause.SHARED_STORAGE: msg("Storage that VMs share is held at the other site."),
    Cause.NO_STORAGE: msg("No server can use the storage."),
    Cause.NO_COPY: msg("The other site has no copy of the data."),
    Cause.STALE_COPY: msg("The remaining copy is out of date."),
    Cause.SUSPENDED: msg("The array suspends its volumes to prevent split brain."),
    Cause.MANUAL_FAILOVER: msg("The failover must be started by hand."),
    Cause.DISCONNECTED: msg("The VMs have no network."),
    Cause.SPLIT_BRAIN: msg("For a moment, each site writes to its own copy of the data (split brain)."),
}


class FailureWords:
    if_site_is_lost: Message | SiteText
    if_site_or_array_is_lost: Message
    switch = msg_in("what fails", "a switch")
    only_link = msg_in("what fails", "the link between the sites")
    mechanisms = _MECHANISMS
    data_of_stranded_vms = msg("restore from backup")
    patching_of_single_servers = msg("While one server is patched, nothing can take over if the other fails.")

    def count_of_all(self, _count: Message) -> Message | None:
        """Return what a cell says of the number of VMs where all fare alike. The note on data needs the room."""
        return None

    def exposure(self, _protection_notes: Iterable[Message | None]) -> Message | None:
        """Return what a cell says of failures that lose no data, but leave it less protected."""
        return None

    def site_name(self, design: Design, site: Site) -> Message:
        return worded_for(SiteText(_SITES[site.role], as_message(site.name)), design)

    def protection_note(self, design: Design, _verdict: Verdict) -> Message | None:
        """Say what it means that the verdict leaves the data unprotected."""
        if design.is_today and any(map(is_copy_behind, design.luns)):
            return None  # replication has stopped already, and every failure would seem to stop it
        has_replica = any(kind.has_replica for kind in kinds_of(design))
        return REPLICATION_STOPS if has_replica else _LESS_REDUNDANCY


class _OneSite(FailureWords):
    if_site_is_lost = msg("If the site is lost")
    if_site_or_array_is_lost = msg("If the site or its array is lost")

    def site_name(self, _design: Design, _site: Site) -> Message:
        return msg_in("what fails", "the site")


class _Stretched(FailureWords):
    if_site_is_lost = SiteText(msg("If a site is lost"), msg("If a rack is lost"))
    if_site_or_array_is_lost = msg("If a site or an array is lost")
    switch = msg_in("what fails", "a switch or a link")
    only_link = msg_in("what fails", "the LAN link")
    data_of_stranded_vms = msg("data may be lost")

    def count_of_all(self, count: Message) -> Message | None:
        return count


class _TwoClusters(FailureWords):
    patching_of_single_servers = msg("Patching stops the VMs, because they cannot migrate live to the standby.")
    if_site_is_lost = msg("If the primary site is lost")
    if_site_or_array_is_lost = msg("If the primary site or its array is lost")
    mechanisms = _MECHANISMS | {
        Cause.NO_NODE: msg("No server is left that can run the VMs."),
        Cause.STALE_COPY: msg("The VMs are failed over to replicas that have fallen behind."),
        Cause.MANUAL_FAILOVER: msg("The VMs are failed over to the standby site."),
    }

    def exposure(self, protection_notes: Iterable[Message | None]) -> Message | None:
        return next(filter(None, protection_notes), None)

    def protection_note(self, design: Design, verdict: Verdict) -> Message | None:
        if verdict.resync_due:
            return _RESYNC_DUE
        return None if changes_site(design, verdict) else REPLICAS_LAG


_WORDS = {
    Architecture.ONE_SITE: _OneSite(),
    Architecture.STRETCHED: _Stretched(),
    Architecture.TWO_CLUSTERS: _TwoClusters(),
}


def failure_words_of(design: Design) -> FailureWords:
    return _WORDS[design.architecture]
