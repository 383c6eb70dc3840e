"""The planned operations among the standard scenarios."""

from collections.abc import Mapping

from designer.base.texts import Message, msg
from designer.engine.standard_scenarios.by_architecture import scenarios_of
from designer.engine.standard_scenarios.offer import (
    AD_HOC_ID,
    VM_MOVES,
    Offer,
    ParameterChoice,
    ScenarioParameter,
    choose,
    node_names,
    not_applicable,
)
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.labels.choice_labels import movement_kind_name
from designer.model.scenario import MOVEMENT_KINDS, Action, ActionKind, Scenario


def migration(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the move of one role, by default of the first VM to the other site. Only a VM can be migrated."""
    if not design.vms:
        raise not_applicable(msg("The design {design} has no VM.", design=design.label))
    _require_second_node(design)
    first_vm = next((vm.id for vm in design.vms if vm.is_vm), None)
    vm = choose(ScenarioParameter.VM, {vm.id: vm.name for vm in design.vms}, wanted, first_vm)
    role = design.vm(vm.value)
    others = node_names(design, without=role.node)
    to = choose(ScenarioParameter.TO, others, wanted, scenarios_of(design).target_for(design, role, others))
    kinds = VM_MOVES if role.is_vm else (ActionKind.MOVE,)
    kind = choose(ScenarioParameter.KIND, {kind.value: move_name(kind) for kind in kinds}, wanted)
    move = Action(kind=ActionKind(kind.value), target=vm.value, to=to.value)
    return _move(msg("Move a role") if first_vm is None else msg("Migrate a VM"), move, vm, to, kind)


def drain(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the drain of a node, by default of the one that runs the first VM."""
    _require_second_node(design)
    node = choose(ScenarioParameter.NODE, node_names(design), wanted, design.vms[0].node if design.vms else None)
    return _move(msg("Drain a server"), Action(kind=ActionKind.DRAIN, target=node.value), node)


def volume_move(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the move of a Cluster Shared Volume, by default of the first to the other site."""
    volumes = {lun.id: lun.name for lun in design.luns if lun.csv}
    if not volumes:
        raise not_applicable(msg("The design {design} has no Cluster Shared Volume.", design=design.label))
    _require_second_node(design)
    volume = choose(ScenarioParameter.VOLUME, volumes, wanted)
    targets = scenarios_of(design).usual_targets(design, design.nodes[0].id, (node.id for node in design.nodes))
    to = choose(ScenarioParameter.TO, node_names(design), wanted, next(iter(targets), None))
    move = Action(kind=ActionKind.MOVE_VOLUME, target=volume.value, to=to.value)
    return _move(msg("Move a volume"), move, volume, to)


def move_name(kind: ActionKind) -> Message:
    return movement_kind_name(MOVEMENT_KINDS[kind])


def _require_second_node(design: Design) -> None:
    if all(len(cluster.nodes) < 2 for cluster in each_cluster(design)):
        raise not_applicable(msg("The design {design} has no cluster with a second server.", design=design.label))


def _move(title: Message, move: Action, *choices: ParameterChoice) -> Offer:
    return Offer(title, Scenario(id=AD_HOC_ID, name=move.kind.value, sequence=(move,)), choices)
