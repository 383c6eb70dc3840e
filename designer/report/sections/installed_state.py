"""The as-built chapter that sets the design beside the collector's output, or beside a column to fill in."""

import re
from collections.abc import Iterator, Sequence

from designer.base.grouping import group_by, multimap
from designer.base.texts import Message, as_message, msg, msg_n
from designer.importing.as_built.checks import Check, CheckTopic
from designer.importing.as_built.comparison import compare
from designer.importing.collector_file import CollectedCluster, CollectedProperties
from designer.importing.names import short_name
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.clusters import by_cluster, with_replicas
from designer.report.content import (
    Block,
    Callout,
    Cell,
    Column,
    GroupRow,
    KeyFigure,
    KeyFigures,
    Paragraph,
    Row,
    Section,
    Table,
    Tone,
)
from designer.report.row_grouping import abbreviated_names
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.terms import date_text

_BLANK = "\u00a0"
_MOST_VALUES = 4
"""A setting with more distinct values than this, among the VMs for example, is summarised in one row."""
_NAMES_IN_A_ROW = 40


def installed_state_section(design: Design, collected: CollectedCluster | None) -> Section:
    """List the differences, then every setting as designed and as found. The collector reads one cluster."""
    clusters = tuple(cluster for cluster in with_replicas(design) if cluster.nodes) or (design,)
    seen = {short_name(node.name) for node in (collected and (collected.nodes or collected.hosts)) or ()}
    read = max(clusters, key=lambda cluster: sum(short_name(node.name) in seen for node in cluster.nodes))
    blocks = by_cluster(design, clusters, lambda cluster: _state(cluster, collected if cluster is read else None))
    if limit := writer_of(design).collector_limit:
        blocks = (Paragraph(limit, name="collector-limit"), *blocks)
    return Section(Chapter.INSTALLED_STATE.heading, blocks)


def _checks(cluster: Design, collected: CollectedCluster) -> tuple[Check, ...]:
    return tuple(
        check
        for check in compare(cluster, collected)
        if check.topic is not CheckTopic.CLUSTER or not is_plain_host(cluster)
    )


def _state(design: Design, collected: CollectedCluster | None) -> tuple[Block, ...]:
    if collected is None:
        text = msg(
            "No collector output was supplied, so this document does not confirm the installation. Fill in the "
            "installed values below, or run hyper-v.ps1 on a cluster server and generate the document with its output."
        )
        note = Callout(msg("The installed state has not been collected"), text, Tone.CAUTION, name="not-collected")
        settings = _settings(_checks(design, _names_only(design)), by_hand=True)
        return note, _scope(design), settings
    checks = _checks(design, collected)
    return (
        Paragraph(_origin(collected), name="origin"),
        _counts(checks),
        _scope(design),
        Section(msg("Differences from the design"), (_differences(checks),), name="differences"),
        Section(msg("All settings"), (_settings(checks, by_hand=False),), name="all-settings"),
    )


def _names_only(design: Design) -> CollectedCluster:
    """Return a cluster that has the design's elements but no values, so that every setting is left to fill in."""

    def named(names: Iterator[str]) -> tuple[CollectedProperties, ...]:
        return tuple(CollectedProperties({"Name": name}) for name in names)

    return CollectedCluster(
        made="",
        cluster=CollectedProperties(),
        quorum=CollectedProperties(),
        access_point=CollectedProperties(),
        nodes=named(node.name for node in design.nodes),
        hosts=None,
        fault_domains=None,
        networks=named(network.name for network in design.networks),
        disks=named(lun.name for lun in design.luns if not lun.csv),
        shared_volumes=named(lun.name for lun in design.luns if lun.csv),
        replication=None,
        virtual_disks=None,
        groups=named(group.name for group in design.groups),
        vms=named(vm.name for vm in design.vms if vm.is_vm),
    )


def _origin(collected: CollectedCluster) -> Message:
    if not re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", collected.made):
        return msg("This chapter compares the design with the state that the collector read from the installation.")
    return msg(
        "This chapter compares the design with the state that the collector read from the installation on {date}.",
        date=date_text(collected.made),
    )


def _scope(design: Design) -> Paragraph:
    if not design.arrays:
        return Paragraph(msg("The other chapters describe the design."), name="scope")
    return Paragraph(
        msg(
            "The other chapters describe the design. The collector cannot read the storage arrays; verify their "
            "configuration with the vendor's tools."
        ),
        name="scope",
    )


def _counts(checks: Sequence[Check]) -> KeyFigures:
    equal, different = sum(check.is_equal for check in checks), sum(check.is_different for check in checks)
    return KeyFigures(
        (
            KeyFigure(as_message(equal), msg("settings as designed")),
            KeyFigure(as_message(different), msg("differences"), tone=Tone.BAD if different else Tone.PLAIN),
            KeyFigure(as_message(len(checks) - equal - different), msg("settings not reported")),
        ),
        name="counts",
    )


def _differences(checks: Sequence[Check]) -> Block:
    """List every difference with the names of all elements that have it."""
    rows: list[Row] = []
    for topic in CheckTopic:
        alike = _by_values([check for check in checks if check.topic is topic and check.is_different])
        rows += [GroupRow(topic.label)] if alike else []
        for check, names in alike:
            rows += [
                (", ".join(names[at : at + _NAMES_IN_A_ROW]), check.item, check.designed, _found(check), _BLANK)
                for at in range(0, len(names), _NAMES_IN_A_ROW)
            ]
    if not rows:
        return Paragraph(msg("No reported setting differs from the design."), name="none")
    columns = (*_columns(by_hand=False), Column(msg("Resolution"), least=90))
    return Table(msg("Differences from the design"), columns, tuple(rows), name="list")


def _settings(checks: Sequence[Check], *, by_hand: bool) -> Table:
    rows: list[Row] = []
    for topic in CheckTopic:
        by_item = multimap((check.item, check) for check in checks if check.topic is topic)
        rows += [GroupRow(topic.label)] if by_item else []
        for same in by_item.values():
            rows += _setting_rows(same, by_hand=by_hand)
    return Table(msg("Settings as designed and as built"), _columns(by_hand=by_hand), tuple(rows), name="settings")


def _setting_rows(checks: Sequence[Check], *, by_hand: bool) -> Iterator[Row]:
    """Yield one setting's rows: one for each distinct value, or a single summary if there are many."""
    alike = _by_values(checks)
    if len(alike) <= _MOST_VALUES:
        for check, names in alike:
            yield abbreviated_names(names), check.item, check.designed, _BLANK if by_hand else _found(check)
        return
    values = {check.designed for check in checks}
    designed = checks[0].designed if len(values) == 1 else msg("individual values")
    subjects = abbreviated_names(list(dict.fromkeys(check.subject for check in checks)))
    yield subjects, checks[0].item, designed, _BLANK if by_hand else _summary(checks)


def _by_values(checks: Sequence[Check]) -> list[tuple[Check, list[str]]]:
    """Group the checks that differ only in their subject; return the first of each group with all its subjects."""
    groups = group_by(checks, lambda check: (check.item, check.designed, check.found, check.is_equal))
    return [(group[0], list(dict.fromkeys(check.subject for check in group))) for group in groups.values()]


def _found(check: Check) -> Cell:
    if check.found is None:
        return Cell(msg("not reported"), Tone.FAINT)
    return Cell(msg("{value} (differs)", value=check.found), Tone.BAD) if check.is_different else Cell(check.found)


def _summary(checks: Sequence[Check]) -> Cell:
    equal, different = sum(check.is_equal for check in checks), sum(check.is_different for check in checks)
    if different:
        text = msg_n("{n} of {total} differs", "{n} of {total} differ", different, total=len(checks))
        return Cell(text, Tone.BAD)
    if not equal:
        return Cell(msg("not reported"), Tone.FAINT)
    return Cell(msg("{n} of {total} as designed", n=equal, total=len(checks)))


def _columns(*, by_hand: bool) -> tuple[Column, ...]:
    return (
        Column(msg("Applies to"), share=2),
        Column(msg("Setting"), share=2),
        Column(msg("As designed"), share=2),
        Column(msg("As built"), share=2, least=120 if by_hand else 0),
    )
