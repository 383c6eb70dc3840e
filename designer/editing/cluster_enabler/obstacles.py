"""What stops Cluster Enabler Manager, the stage at which it does, and the fixes."""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum

from msgspec import Struct

from designer.analysis.finding import Finding, Severity, source_text
from designer.analysis.lookups import groups_with_vm, ids, links_between, owners, pairs_by_arrays
from designer.analysis.run import RULES
from designer.analysis.shared_causes import merged_findings
from designer.base.texts import Message, msg
from designer.editing.cluster_enabler.configure import configured, managed_arrays, releases_for
from designer.editing.cluster_enabler.remedies import (
    PAIRINGS,
    Pairing,
    SplitLuns,
    project_of,
    replicate,
    switches,
    upgrade,
)
from designer.editing.cluster_enabler.services import EnablerChoices, default_choices
from designer.editing.cluster_enabler.suitability import (
    is_managed,
    why_needless,
    why_short_of_arrays,
    why_short_of_nodes,
)
from designer.editing.commands.connections import Connect
from designer.editing.fixes import fix_for
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.resilience.evaluation.name_lists import named


class EnablerStage(StrEnum):
    """The steps of Cluster Enabler Manager, in order (S1)."""

    CHOOSE_CLUSTER = "choose-cluster"
    DISCOVER = "discover"
    INSTALL = "install"
    DETECT_SERVICES = "detect-services"
    CONFIGURE_GROUPS = "configure-groups"


STAGE_LABELS: dict[EnablerStage, Message] = {
    EnablerStage.CHOOSE_CLUSTER: msg("Choose the cluster"),
    EnablerStage.DISCOVER: msg("Discover storage"),
    EnablerStage.INSTALL: msg("Install the service"),
    EnablerStage.DETECT_SERVICES: msg("Select VMs and roles"),
    EnablerStage.CONFIGURE_GROUPS: msg("Configure groups"),
}


class Obstacle(Struct, frozen=True):
    """A problem met at ``stage``; unless it is ``blocking``, the procedure can go on.

    ``code`` is the id of the design rule behind it, or a word if there is none. ``fixes`` are alternatives, the
    smallest change first. ``pairings`` lists the products and arrays that work together, if that is the problem.
    """

    code: str
    stage: EnablerStage
    subjects: tuple[str, ...]
    message: Message
    remedy: Message
    references: tuple[str, ...] = ()
    standing: Standing = Standing.PUBLISHED
    fixes: tuple[Command, ...] = ()
    pairings: tuple[Pairing, ...] = ()
    blocking: bool = True

    @property
    def source_text(self) -> Message:
        return source_text(self.references, self.standing)


_RULES_BY_STAGE: dict[EnablerStage, tuple[str, ...]] = {
    EnablerStage.CHOOSE_CLUSTER: ("CL16",),
    EnablerStage.DISCOVER: ("ST01", "ST02", "ST03", "ST04", "ST05", "ST20", "ST22", "ST28", "ST30"),
    EnablerStage.DETECT_SERVICES: ("ST07", "ST08", "ST09"),
    EnablerStage.CONFIGURE_GROUPS: ("ST06", "ST10", "ST11", "ST21", "ST35", "CL10", "CL11", "CL12"),
}
_STAGE_OF_RULE = {rule: stage for stage, rules in _RULES_BY_STAGE.items() for rule in rules}
_WRONG_PAIRING = frozenset({"ST01", "ST02", "ST03"})
_FIXED_TOGETHER = frozenset({"ST04", "ST05", "ST06", "ST20"})
"""Rules with a finding for each LUN or array, for all of which one fix serves."""


def find_obstacles(design: Design, choices: EnablerChoices | None = None) -> tuple[Obstacle, ...]:
    """Return the obstacles to configuring the design with these choices, by stage, blocking ones first.

    Those that concern only unselected services are left out. Waivers do not apply: the product knows nothing of them.
    """
    unsuitable = _unsuitable_cluster(design)
    if unsuitable is not None:
        return (unsuitable,)
    choices = choices or default_choices(design)
    after = configured(design, choices)
    ignored = _unselected(after, choices)
    obstacles = [*_missing_paths(after), *_missing_links(after), *_foreign_arrays(after), *_wrong_release(after)]
    for rule in (rule for rule in RULES if rule.id in _STAGE_OF_RULE):
        findings = [
            finding
            for finding in rule.findings(after)
            if not (finding.subjects and ignored.issuperset(finding.subjects))
        ]
        subjects = tuple(dict.fromkeys(subject for finding in findings for subject in finding.subjects))
        common = tuple(_fixes(design, rule.id, subjects)) if findings and rule.id in _FIXED_TOGETHER else None
        obstacles += (_from_finding(design, finding, common) for finding in merged_findings(after, findings))
    return tuple(
        sorted(obstacles, key=lambda obstacle: (list(EnablerStage).index(obstacle.stage), not obstacle.blocking))
    )


def _unselected(design: Design, choices: EnablerChoices) -> set[str]:
    """Return the ids of the unselected services, their groups, and the LUNs that only they use."""
    selected = {choice.vm for choice in choices.groups if choice.selected}
    others = [vm for vm in design.vms if vm.id not in selected]
    luns = {lun for vm in others for lun in vm.luns} - {lun for vm in selected for lun in design.vm(vm).luns}
    return luns | {vm.id for vm in others} | {group.id for group in design.groups if group.vm not in selected}


def _unsuitable_cluster(design: Design) -> Obstacle | None:
    if (message := why_needless(design)) is not None:
        remedy = msg("There is nothing to configure.")
        return Obstacle("not-needed", EnablerStage.CHOOSE_CLUSTER, (), message, remedy, (), Standing.JUDGEMENT)
    if (message := why_short_of_nodes(design)) is not None:
        return Obstacle(
            "one-site", EnablerStage.CHOOSE_CLUSTER, (), message, msg("Add a server at each site."), ("S1",)
        )
    if (message := why_short_of_arrays(design)) is not None:
        remedy = msg("Add an array at each site and replicate the LUNs.")
        return Obstacle("no-arrays", EnablerStage.DISCOVER, (), message, remedy, ("S1",))
    return None


def _missing_paths(design: Design) -> Iterator[Obstacle]:
    """Every node needs a path to an array, and to a copy of each pair of the groups that it can own."""
    needed: dict[str, set[frozenset[str]]] = {node.id: set() for node in design.nodes}
    for group, vm in groups_with_vm(design):
        held = {design.lun(lun_id).arrays for lun_id in vm.luns}
        for node in owners(design, group):
            needed[node.id] |= held
    for node in design.nodes:
        reached, local = {link.array for link in design.san_links_of(node.id)}, ids(design.arrays_in(node.site))
        unseen = {array for arrays in needed[node.id] if not arrays & reached for array in arrays}
        missing = tuple(array for array in local if array in unseen) or (() if reached else local[:1])
        if reached and not missing:
            continue
        arrays = named(design, missing)
        connect = tuple(Connect(design.id, node.id, array) for array in missing)
        yield Obstacle(
            "no-path",
            EnablerStage.DISCOVER,
            (node.id, *missing),
            msg("Storage discovery fails on {node}: it has no path to {arrays}.", node=node.name, arrays=arrays)
            if missing
            else msg("Storage discovery fails on {node}: its site has no array.", node=node.name),
            msg("Connect every server to the array at its site."),
            ("S1",),
            fixes=(MacroCommand(connect, msg("Connect {a} and {b}", a=node.name, b=arrays)),) if missing else (),
        )


def _missing_links(design: Design) -> Iterator[Obstacle]:
    for arrays, luns in pairs_by_arrays(design).items():
        if any(is_managed(lun) for lun in luns) and not links_between(design, arrays):
            first, second = (design.name_of(array) for array in arrays)
            yield Obstacle(
                "no-link",
                EnablerStage.DISCOVER,
                arrays,
                msg("{a} and {b} have no replication link, so their pairs cannot synchronize.", a=first, b=second),
                msg("Connect the arrays."),
                ("S33",),
                fixes=(Connect(design.id, *arrays),),
            )


def _foreign_arrays(design: Design) -> Iterator[Obstacle]:
    """Arrays that neither product drives; the rules cover those that the other product does."""
    arrays = managed_arrays(design)
    foreign = ids(array for array in arrays if not any(array.family in pairing.families for pairing in PAIRINGS))
    if foreign:
        yield Obstacle(
            "foreign-arrays",
            EnablerStage.DISCOVER,
            foreign,
            msg("Neither MirrorView/CE nor SRDF/CE can manage {arrays}.", arrays=named(design, foreign)),
            msg("Use arrays that a Cluster Enabler supports, or the cluster software of the arrays' vendor."),
            ("S24",),
            fixes=switches(design),
            pairings=PAIRINGS,
        )


def _wrong_release(design: Design) -> Iterator[Obstacle]:
    """The support matrix is unverified, so a mismatch is only a warning."""
    enabler = design.cluster.enabler
    release = limits.enabler_release(enabler.version)
    if enabler.product is not EnablerProduct.NONE and release is not None and release not in releases_for(design):
        yield Obstacle(
            "release",
            EnablerStage.INSTALL,
            ids(node for node in design.nodes if node.os not in release.eras),
            msg(
                "{product} {version} is not known to support the Windows version of the servers.",
                product=name_of_choice(enabler.product),
                version=enabler.version,
            ),
            msg("Use a later release."),
            standing=Standing.TO_VERIFY,
            fixes=tuple(upgrade(design)),
            blocking=False,
        )


def _from_finding(design: Design, finding: Finding, fixes: tuple[Command, ...] | None) -> Obstacle:
    return Obstacle(
        finding.rule,
        _STAGE_OF_RULE[finding.rule],
        finding.subjects,
        finding.message,
        finding.remedy,
        finding.references,
        finding.standing,
        tuple(_fixes(design, finding.rule, finding.subjects)) if fixes is None else fixes,
        PAIRINGS if finding.rule in _WRONG_PAIRING else (),
        blocking=finding.severity is Severity.ERROR,
    )


def _fixes(design: Design, rule: str, subjects: tuple[str, ...]) -> Iterator[Command]:
    luns = tuple(subject for subject in subjects if isinstance(design.find(subject), LunPair))
    if rule in _WRONG_PAIRING:
        yield from switches(design)
    elif rule == "ST05":
        yield from replicate(design, luns)
    elif rule == "ST07":
        yield from upgrade(design, for_shared_volumes=True)
        yield SplitLuns(design.id, luns)
    elif rule == "ST06":
        users = Counter(lun for vm in design.vms for lun in vm.luns)
        if shared := tuple(lun for lun in luns if users[lun] > 1):  # the others are shared only by the choices
            yield SplitLuns(design.id, shared)
    elif (fix := fix_for(project_of(design), design.id, rule, subjects)) is not None:
        yield fix
