"""The summary of an inventory that stays in the project."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from designer.base.grouping import group_by
from designer.importing.draft import Draft, ImportOptions
from designer.importing.inventory import Inventory, Machine, Subject
from designer.importing.names import sanitize_name
from designer.importing.node_mapping import NO_SITE
from designer.importing.selection import OUT_OF_SCOPE, cluster_of, clusters_of, hosts_of
from designer.model.project_data.estate import Count, EstateSummary, HostSummary, LeftOut, LeftOutReason
from designer.model.project_data.last_import import ImportAnswers, LastImport, ListedVm

_MAX_NAME, _MAX_FILE = 120, 255


def summarise(whole: Inventory, part: Inventory, draft: Draft, options: ImportOptions, *, file: str) -> EstateSummary:
    """Summarise the ``whole`` inventory, of which ``part`` was chosen for the draft."""
    clusters = clusters_of(whole)
    shown = {
        cluster.name: f"CLUSTER-{number}" if options.pseudonyms and cluster.name else cluster.name
        for number, cluster in enumerate(clusters, start=1)
    }
    systems = Counter(sanitize_name(machine.system, _MAX_NAME) for machine in whole.machines if machine.is_running)
    hosts = []
    for number, host in enumerate(hosts_of(whole), start=1):
        host_name = f"HOST-{number}" if options.pseudonyms else sanitize_name(host.name, _MAX_NAME)
        cores = _positive((host.sockets or 0) * (host.cores_per_socket or 0))
        memory_mib = _positive(host.memory_mib or 0)
        hosts.append(HostSummary(name=host_name, cluster=shown[host.cluster], cores=cores, memory_mib=memory_mib))
    return EstateSummary(
        file="" if options.pseudonyms else sanitize_name(re.split(r"[/\\]", file)[-1], _MAX_FILE),
        source=sanitize_name(whole.origin.product, _MAX_NAME),
        made=sanitize_name(whole.origin.made, _MAX_NAME),
        clusters=tuple(cluster.evolve(name=shown[cluster.name]) for cluster in clusters),
        hosts=tuple(hosts),
        systems=tuple(Count(name=name, count=count) for name, count in systems.most_common()),
        left_out=tuple(group for group in _left_out(whole, part, draft, options) if group.vms),
    )


def record_of(part: Inventory, draft: Draft, options: ImportOptions, answers: ImportAnswers) -> LastImport:
    """Add what was taken to the ``answers`` on how the file was read."""
    answers = answers.evolve(
        clusters=options.clusters,
        excluded=options.excluded,
        guests=options.guests,
        skipped_hosts=tuple(line.name for line in draft.skipped if line.reason == NO_SITE),
        switched_off=options.switched_off,
        with_appliances=options.with_appliances,
    )
    return LastImport(answers=answers, vms=tuple(listed_in(part, draft)))


def listed_in(part: Inventory, draft: Draft) -> Iterator[ListedVm]:
    lines = (line for line in draft.lines if line.subject is Subject.VM)
    cluster = cluster_of(part)
    for machine, line in zip(part.machines, lines, strict=False):
        if line.element_id is not None:
            yield listed_vm(machine, cluster(machine), line.element_id)


def listed_vm(machine: Machine, cluster: str, vm_id: str = "") -> ListedVm:
    return ListedVm(
        name=sanitize_name(machine.name, _MAX_NAME),
        vm=vm_id,
        vcpus=machine.processors,
        memory_mib=machine.memory_mib,
        disk_mib=machine.disk_mib,
        tier=machine.tier,
        uuid=_uuid(machine.key),
        cluster=cluster,
        is_powered_off=machine.is_powered_off,
        unread=tuple((cell.size, cell.text) for cell in machine.unread if cell.size in machine.answered),
    )


def _uuid(key: str) -> str:
    """Return the key as a UUID in its usual spelling; empty if it is none, or all zeros.

    Other ids do not identify a VM: a list may number its rows, and each vCenter has its own ``vm-42``.
    """
    digits = re.sub(r"[ {}-]", "", key).lower()
    groups = re.fullmatch(r"([0-9a-f]{8})([0-9a-f]{4})([0-9a-f]{4})([0-9a-f]{4})([0-9a-f]{12})", digits)
    if groups is None or int(digits, 16) == 0:
        return ""
    return "-".join(groups.groups())


def _positive(value: int) -> int | None:
    return value if value > 0 else None


def _left_out(whole: Inventory, part: Inventory, draft: Draft, options: ImportOptions) -> Iterator[LeftOut]:
    lines = (line for line in draft.lines if line.subject is Subject.VM)
    skipped = [machine for machine, line in zip(part.machines, lines, strict=False) if line.element_id is None]
    by_reason = group_by(skipped, lambda machine: options.why_left_out(machine) or LeftOutReason.HOST_SKIPPED)
    for reason in LeftOutReason:
        if machines := by_reason.get(reason):
            yield LeftOut(reason=reason, vms=len(machines), memory_mib=_mib(machines))
    yield LeftOut(
        reason=LeftOutReason.NOT_CHOSEN,
        vms=len(whole.machines) - len(part.machines),
        memory_mib=_mib(whole.machines) - _mib(part.machines),
    )
    by_scope = Counter(entry.reason == OUT_OF_SCOPE for entry in whole.skipped if entry.subject is Subject.VM)
    yield LeftOut(reason=LeftOutReason.UNREAD, vms=by_scope[False])
    yield LeftOut(reason=LeftOutReason.OUT_OF_SCOPE, vms=by_scope[True])


def _mib(machines: Sequence[Machine]) -> int:
    return sum(max(machine.memory_mib or 0, 0) for machine in machines)
