"""Rules for node and VM names that Windows treats as duplicates."""

from collections.abc import Iterable, Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import multimap
from designer.base.texts import msg
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts
from designer.model.design import Design
from designer.model.node import Node, computer_name
from designer.model.workload import VirtualMachine
from designer.resilience.evaluation.name_lists import named


def duplicate_node_names(design: Design) -> Iterator[Observation]:
    """CL21: the cluster and the domain identify a node by its computer name, which must be unique."""
    for alike in _duplicates((computer_name(node.name), node) for node in design.nodes):
        yield Observation(
            ids(alike),
            msg("{nodes} have the same computer name in Windows.", nodes=named(design, ids(alike)))
            if has_only_single_hosts(design)
            else msg(
                "These servers have the same computer name: {nodes}. Windows ignores case and uses the first 15 "
                "characters. Only one of them can join the domain and the cluster.",
                nodes=named(design, ids(alike)),
            ),
            msg("Give each server a name that is unique in its first 15 characters."),
        )


def duplicate_vm_names(design: Design) -> Iterator[Observation]:
    """CL22: group names are unique in a cluster, and a command that names a VM affects all VMs of that name."""
    for alike in _duplicates((vm.name.strip().casefold(), vm) for vm in design.vms):
        yield Observation(
            ids(alike),
            msg("A command meant for one of {vms} can affect the other.", vms=named(design, ids(alike)))
            if has_only_single_hosts(design)
            else msg(
                "Windows treats these VM names as identical: {vms}. Cluster group names must be unique, and a command "
                "meant for one VM can affect the other.",
                vms=named(design, ids(alike)),
            ),
            msg("Give each VM a unique name."),
        )


_Named = Node | VirtualMachine


def _duplicates(keyed: Iterable[tuple[str, _Named]]) -> Iterator[list[_Named]]:
    """Yield the groups of elements that share a key, in order of first occurrence."""
    return (alike for alike in multimap(keyed).values() if len(alike) > 1)


RULES: tuple[Rule, ...] = (
    Rule("CL21", Severity.ERROR, msg("Duplicate server name"), duplicate_node_names, ("S63",), judges_names=True),
    Rule("CL22", Severity.WARNING, msg("Duplicate VM name"), duplicate_vm_names, ("S64",), judges_names=True),
)
