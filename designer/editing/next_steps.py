"""What a design still lacks to be whole, each part with the command that adds it."""

from collections.abc import Iterator, Sequence
from copy import replace
from operator import is_

from msgspec import Struct

from designer.base.errors import EditRefused
from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n
from designer.editing.commands.drawing import AddMediator, LinkSites, WireStorage
from designer.editing.commands.elements import AddElement
from designer.editing.layout.bounds import Box, boxes, members_of
from designer.editing.quick_fixes import missing_parts
from designer.editing.support.auto_storage import (
    has_all_volumes,
    has_storage_at_both_sites,
    unlinked_arrays,
    vms_without_volume,
)
from designer.editing.support.by_architecture import editing_of
from designer.editing.support.site_pools import missing_pools
from designer.editing.support.volumes import stores_at
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.infrastructure.storage.lookup import is_replicated, kind_for
from designer.infrastructure.two_clusters.links import site_links
from designer.model.array import Array
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.era import facts
from designer.model.products import mediator_of
from designer.model.project import Project
from designer.planning.extent import main_sites
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import is_unstretched, mediator_places
from designer.planning.storage_plans import plan_for

_LINK_WIDTH, _LINK_HEIGHT, _LINK_MARGIN = 200, 40, 8


class NextStep(Struct, frozen=True):
    """One part of a whole design.

    ``button`` says what ``command`` does. The command is None if the step is done or must wait for an earlier one.
    ``outline`` is where the first new symbol or the replication link would go; other steps have none.
    ``site`` is the id of the site that the symbol would join, if the design has that site already.
    """

    id: str
    title: Message
    is_done: bool
    button: Message
    command: Command | None = None
    outline: Box | None = None
    site: str | None = None

    @property
    def is_due(self) -> bool:
        return not self.is_done

    @property
    def is_optional(self) -> bool:
        """Whether a cluster may go without the part on purpose."""
        return self.id in {"witness", "mediator"}


def next_steps(design: Design, words: DefaultNames = ENGLISH_NAMES, *, vms: int = 1) -> tuple[NextStep, ...]:
    """Return the steps in the usual order of drawing; ``vms`` is how many VMs their step adds.

    The design is whole when none is due.
    """
    return _steps(design, words, vms)


@memoize(same=is_)  # the outlines and the checks both follow every edit
def _steps(design: Design, words: DefaultNames, vms: int) -> tuple[NextStep, ...]:
    if is_unstretched(design):
        return (*_hosts(design, words), _vms(design, vms), *_within_sites(design, words))
    return (
        _sites(design, words),
        _nodes(design, words),
        _vms(design, vms),
        *_storage(design, words),
        *_mediator(design, words),
        *_quorum(design, words),
    )


def _hosts(design: Design, words: DefaultNames) -> tuple[NextStep, ...]:
    if design.replica is not None:
        return _sites(design, words), _nodes(design, words)
    site = NextStep("sites", msg("A site"), bool(main_sites(design)), msg("Add a site"))
    missing = missing_parts.nodes(design, words)
    button = msg("Add servers") if missing[1:] else msg("Add a server")
    nodes = NextStep("nodes", msg("Servers"), bool(design.nodes) and not missing, button)
    return _adding(design, site, missing_parts.sites(design, words)), _adding(design, nodes, missing)


def _within_sites(design: Design, words: DefaultNames) -> Iterator[NextStep]:
    """Yield the storage and the witness of clusters that keep to their site. Single hosts need neither."""
    sites, arrays = editing_of(design).storage_sites(), missing_parts.arrays(design, words)
    if missing_parts.array_sites(design):
        button = msg("Add an array") if len(arrays) == 1 else msg("Add arrays")
        yield _adding(design, NextStep("storage", msg("Shared storage"), not arrays, button), arrays)
    if any(site.role in platform_of(design).product.pooled_sites for site in sites):
        building = WireStorage(design.id, words) if missing_pools(design) else None
        yield NextStep("pool", msg("Storage pool"), building is None, msg("Create the pool"), building)
    if any(stores_at(design, design.node(vm.node).site) for vm in vms_without_volume(design)):
        wiring = WireStorage(design.id, words)
        yield NextStep("replication", msg("Volumes"), is_done=False, button=msg("Set up the volumes"), command=wiring)
    votes = [sum(node.votes for node in design.nodes_in(site.id)) for site in sites]
    if any(facts(platform_of(design).era).dynamic_witness or count % 2 == 0 for count in votes):
        title = msg("A witness in each cluster") if len(sites) > 1 else msg("A witness")
        step = NextStep("witness", title, design.witness is not None, msg("Add a witness"))
        yield step if arrays else _adding(design, step, missing_parts.witness(design, words))


def _sites(design: Design, words: DefaultNames) -> NextStep:
    sites = missing_parts.sites(design, words)
    step = NextStep("sites", msg("Two linked sites"), bool(site_links(design)), msg("Add a LAN link between the sites"))
    if not sites:
        return step if step.is_done else replace(step, command=LinkSites(design.id))
    button = msg("Add the second site") if len(sites) == 1 else msg("Add two sites")
    return _adding(design, replace(step, button=button), sites)


def _nodes(design: Design, words: DefaultNames) -> NextStep:
    title = plan_for(platform_of(design).product).nodes_goal
    nodes = missing_parts.nodes(design, words)
    button = msg("Add a server") if len(nodes) == 1 else msg("Add servers")
    return _adding(design, NextStep("nodes", title, len(main_sites(design)) == 2 and not nodes, button), nodes)


def _vms(design: Design, count: int) -> NextStep:
    step = NextStep("vms", msg("VMs"), bool(design.vms), msg("Add VMs"))
    if step.is_done or not design.nodes:
        return step
    adding = MacroCommand(missing_parts.vms(design, count), msg_n("Add {n} VM", "Add {n} VMs", count))
    return replace(step, command=adding)


def _storage(design: Design, words: DefaultNames) -> tuple[NextStep, ...]:
    is_done = is_replicated(design) and has_all_volumes(design)
    wiring, wire = None if is_done else WireStorage(design.id, words), msg("Set up the volumes and their replication")
    if not kind_for(platform_of(design).product).has_arrays:
        is_due = len({node.site for node in design.nodes}) == 2
        return (NextStep("storage", msg("Storage pool"), is_done, wire, wiring if is_due else None),)
    has_both, arrays = has_storage_at_both_sites(design), missing_parts.arrays(design, words)
    first = msg("Add an array") if len(arrays) == 1 else msg("Add arrays")
    button = msg("Add the second array") if design.arrays else first
    replication = NextStep("replication", msg("Replication"), is_done, wire, wiring if has_both else None)
    if ends := unlinked_arrays(design):
        replication = replace(replication, button=msg("Link the arrays"), outline=_link_outline(design, *ends))
    return _adding(design, NextStep("storage", msg("Storage at both sites"), has_both, button), arrays), replication


def _link_outline(design: Design, first: Array, second: Array) -> Box:
    """Return the place between the two arrays: in the gap between their sites, if these are side by side."""
    box_by_id = boxes(design)
    left, right = sorted((box_by_id[first.site], box_by_id[second.site]), key=lambda box: box.x)
    a, b = box_by_id[first.id], box_by_id[second.id]
    middle_x, middle_y = (a.x + a.right + b.x + b.right) // 4, (a.y + a.bottom + b.y + b.bottom) // 4
    width = _LINK_WIDTH
    room = right.x - left.right - 2 * _LINK_MARGIN
    if room >= _LINK_HEIGHT:
        middle_x, width = (left.right + right.x) // 2, min(room, _LINK_WIDTH)
    return Box(middle_x - width // 2, middle_y - _LINK_HEIGHT // 2, width, _LINK_HEIGHT)


def _mediator(design: Design, words: DefaultNames) -> tuple[NextStep, ...]:
    """Ask for the mediator of drawn active-active arrays once they replicate. The wizard asks for it itself."""
    if design.platform is None or not mediator_places(platform_of(design).product):
        return ()
    step = NextStep("mediator", msg("A mediator"), mediator_of(design) is not None, msg("Add a mediator"))
    if step.is_done or not is_replicated(design):
        return (step,)
    return (_adding(design, step, (AddMediator(design.id, words),)),)


def _quorum(design: Design, words: DefaultNames) -> tuple[NextStep, ...]:
    """Ask for a witness. Without dynamic witness its vote always counts, so it suits only an even number of others."""
    step = NextStep("witness", msg("A witness"), design.witness is not None, msg("Add a witness"))
    suits = facts(platform_of(design).era).dynamic_witness or sum(node.votes for node in design.nodes) % 2 == 0
    if step.is_done or len(main_sites(design)) < 2:
        return (step,)
    if not suits and not missing_parts.nodes(design, words):
        return ()
    return (_adding(design, step, missing_parts.witness(design, words)),)


def _adding(design: Design, step: NextStep, parts: Sequence[AddElement | AddMediator]) -> NextStep:
    """Give the step the command that adds the parts, and the outline of the first."""
    if not parts:
        return step
    project = Project(designs=(design,))
    try:
        new_id, after = parts[0].new_id(project), parts[0].apply(project).design(design.id)
    except EditRefused:
        return step
    command = MacroCommand(tuple(parts), step.button, makes=new_id)
    site_id = next((site.id for site in design.sites if new_id in members_of(after, site.id)), None)
    return replace(step, command=command, outline=boxes(after)[new_id], site=site_id)
