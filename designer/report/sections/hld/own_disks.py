"""The space that a single host without an array needs for its VMs."""

from collections.abc import Iterator
from math import ceil

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.replica.sizing import disks_gib
from designer.report.clusters import is_host, with_replicas


def own_disks_topics(design: Design) -> Iterator[tuple[Message, Message]]:
    sizes = disks_gib(design)
    for host in filter(is_host, with_replicas(design)):
        if gib := ceil(sum(sizes[vm.id] for vm in host.vms if not vm.luns)):
            text = msg("{size}\u00a0GiB for the VMs' disks.", size=gib)
            with_logs = msg("{size}\u00a0GiB for the VMs' disks, plus logs and recovery points.", size=gib)
            yield msg("Disks in {host}", host=host.nodes[0].name), with_logs if design.replica else text
