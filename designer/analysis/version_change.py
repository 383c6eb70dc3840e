"""Rule packs by Windows version, and the findings that a version change would add or remove."""

from collections import Counter

from designer.analysis.finding import Finding
from designer.analysis.lookups import oldest_era
from designer.analysis.rule import Rule
from designer.analysis.run import RULES, analyse
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Edition, Node, default_edition, edition_in
from designer.model.policy import EnablerProduct, HeartbeatSettings, QuorumSettings
from designer.model.reference.heartbeat import THRESHOLDS, default_heartbeat
from designer.model.reference.limits import ENABLER_RELEASES, EnablerRelease, enabler_release
from designer.model.site import SiteRole


@record
class Pack:
    """The rules for a range of Windows versions and of Cluster Enabler releases (first and last)."""

    id: str
    title: Message
    eras: frozenset[Era]
    releases: tuple[tuple[int, ...], tuple[int, ...]]

    @property
    def rules(self) -> tuple[Rule, ...]:
        """The rules that apply to any of the pack's Windows versions."""
        return tuple(rule for rule in RULES if rule.eras & self.eras)

    def holds(self, era: Era, release: EnablerRelease | None) -> bool:
        """Return whether the pack covers this Windows version and Cluster Enabler release."""
        first, last = self.releases
        return era in self.eras and (release is None or first <= release.version <= last)


_R2 = frozenset({Era.W2008R2, Era.W2008R2SP1})
_OLDEST, _NEWEST = ENABLER_RELEASES[0].version, ENABLER_RELEASES[-1].version
PACKS: tuple[Pack, ...] = (
    Pack("2008r2-ce3", msg("Windows Server 2008 R2 with Cluster Enabler 3"), _R2, (_OLDEST, (3, 1))),
    Pack("2008r2-ce4", msg("Windows Server 2008 R2 with a later Cluster Enabler"), _R2, ((4, 0), _NEWEST)),
    Pack("2012", msg("Windows Server 2012 and 2012 R2"), frozenset({Era.W2012, Era.W2012R2}), (_OLDEST, _NEWEST)),
    Pack(
        "2016",
        msg("Windows Server 2016 to 2025, with Storage Replica"),
        frozenset({Era.W2016, Era.W2019, Era.W2022, Era.W2025}),
        (_OLDEST, _NEWEST),
    ),
)
"""Oldest first; if the release is unknown, the first pack with the Windows version applies."""


def pack_of(design: Design) -> Pack | None:
    """Select the pack by the oldest node and the Cluster Enabler release; None without nodes."""
    era = oldest_era(design)
    if era is None:
        return None
    enabler = design.cluster.enabler
    release = None if enabler.product is EnablerProduct.NONE else enabler_release(enabler.version)
    return next((pack for pack in PACKS if pack.holds(era, release)), None)


@record
class VersionChange:
    """The effect of a Windows version change: adjusted settings, new findings and resolved findings."""

    era: Era
    pack: Pack | None
    taken_along: tuple[Message, ...]
    appear: tuple[Finding, ...]
    disappear: tuple[Finding, ...]


def version_change_effects(design: Design, era: Era, today: str = "") -> VersionChange:
    """Compare the findings with those for ``era`` on all nodes, matching them by rule and subjects."""
    moved, taken_along = in_era(design, era)
    before, after = analyse(design, today), analyse(moved, today)
    return VersionChange(era, pack_of(moved), taken_along, _without(after, before), _without(before, after))


def in_era(design: Design, era: Era) -> tuple[Design, tuple[Message, ...]]:
    """Return the design with ``era`` on all nodes, and a list of the changes.

    Settings at the old version's default take the new default; entered values are kept. A Cluster Enabler release that
    does not support the new version is replaced by the oldest one that does.
    """
    old = oldest_era(design)
    if old is None:
        return design, ()
    notes: list[Message] = []
    if any(node.os is not era for node in design.nodes):
        notes.append(msg("{os} on all nodes", os=facts(era).label))
    nodes = tuple(node.evolve(os=era, edition=_edition_in(node, era)) for node in design.nodes)
    for before, after in dict.fromkeys(
        (old_node.edition, new_node.edition) for old_node, new_node in zip(design.nodes, nodes, strict=True)
    ):
        if before is not after:
            notes.append(msg("{edition} edition instead of {other}", edition=_LABELS[after], other=_LABELS[before]))
    settings = design.cluster
    quorum = _quorum_in(design, settings.quorum, old, era)
    if quorum.dynamic != settings.quorum.dynamic:
        notes.append(msg("dynamic quorum on") if quorum.dynamic else msg("dynamic quorum off"))
    if quorum.preferred_site != settings.quorum.preferred_site:
        site = quorum.preferred_site
        notes.append(
            msg("{site} as the preferred site", site=design.name_of(site)) if site else msg("no preferred site")
        )
    heartbeat = _heartbeat_in(settings.heartbeat, old, era)
    if heartbeat != settings.heartbeat:
        notes.append(
            msg(
                "heartbeat thresholds {same} and {cross}",
                same=heartbeat.same_subnet_threshold,
                cross=heartbeat.cross_subnet_threshold,
            )
        )
    enabler = settings.enabler
    release = None if enabler.product is EnablerProduct.NONE else enabler_release(enabler.version)
    if release is not None and era not in release.eras:
        known = [candidate for candidate in ENABLER_RELEASES if era in candidate.eras]
        enabler = enabler.evolve(version=known[0].text)
        notes.append(msg("Cluster Enabler {version}", version=enabler.version))
    moved = design.evolve(
        nodes=nodes,
        cluster=settings.evolve(quorum=quorum, heartbeat=heartbeat, enabler=enabler),
    )
    return moved, tuple(notes)


def _edition_in(node: Node, era: Era) -> Edition:
    """Map the default edition to the new default; keep an entered edition if the new version has it."""
    return default_edition(era) if node.edition is default_edition(node.os) else edition_in(era, node.edition)


_LABELS = {
    Edition.STANDARD: "Standard",
    Edition.ENTERPRISE: "Enterprise",
    Edition.DATACENTER: "Datacenter",
    Edition.HYPERV: "Hyper-V Server",
}


def _quorum_in(design: Design, quorum: QuorumSettings, old: Era, era: Era) -> QuorumSettings:
    before, after = facts(old), facts(era)
    primary = design.site_with_role(SiteRole.PRIMARY)
    changes: dict[str, object] = {}
    if quorum.dynamic is before.dynamic_quorum:
        changes["dynamic"] = after.dynamic_quorum
    usual = None if primary is None else primary.id
    if before.preferred_site and not after.dynamic_witness and quorum.preferred_site == usual:
        changes["preferred_site"] = None
    elif after.preferred_site and not before.preferred_site and quorum.preferred_site is None and not design.pools:
        changes["preferred_site"] = usual
    return quorum.evolve(**changes)


def _heartbeat_in(heartbeat: HeartbeatSettings, old: Era, era: Era) -> HeartbeatSettings:
    before, after = default_heartbeat(old), default_heartbeat(era)
    untouched = (name for name in THRESHOLDS if getattr(heartbeat, name) == getattr(before, name))
    return heartbeat.evolve(**{name: getattr(after, name) for name in untouched})


def _without(findings: tuple[Finding, ...], others: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Return the multiset difference of the findings, by rule and subjects."""
    left = Counter((other.rule, other.subjects) for other in others)
    kept = []
    for finding in findings:
        key = (finding.rule, finding.subjects)
        if left[key]:
            left[key] -= 1
        else:
            kept.append(finding)
    return tuple(kept)
