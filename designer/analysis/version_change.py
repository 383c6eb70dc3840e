"""Rule packs by Windows version, and the findings that a version change would add or remove."""

from collections import Counter

from msgspec import Struct

from designer.analysis.finding import Finding
from designer.analysis.rule import Rule
from designer.analysis.run import RULES, analyse
from designer.base.texts import Message, msg
from designer.model.design import Design, oldest_era
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.reference.limits import ENABLER_RELEASES, EnablerRelease, enabler_release
from designer.planning.structure.era_change import in_era


class Pack(Struct, frozen=True):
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


class VersionChange(Struct, frozen=True):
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
