"""Which commands do not apply to a design, to its selection or to the shown view, and why."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from designer.app.canvas.placer import PLACEABLES
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg
from designer.editing.cluster_enabler.suitability import why_unsuitable
from designer.editing.commands.today import NO_TODAY, NOT_RECOMMENDABLE
from designer.editing.layout import bounds
from designer.editing.requirements.primary_site import both_sites
from designer.editing.support import auto_wiring, new_elements
from designer.editing.support.volumes import takes_arrays
from designer.model.design import Design, Element
from designer.model.link import SanLink
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.surroundings import ExternalBox
from designer.model.view import View
from designer.model.witness import WitnessKind
from designer.model.workload import VirtualMachine
lazy from designer.engine.standard_scenarios.by_architecture import scenarios_of

_Refusals = Iterator[tuple[str, Message]]
"""Action ids, separated by spaces, with their reason."""
_NO_VMS = msg("Add or import VMs first; the variants are sized for them.")
_VIEW_NAMES = {View.OVERVIEW: msg("Overview"), View.NETWORK: msg("Network"), View.STORAGE: msg("Storage")}
_ARRANGING = (
    "arrange.left arrange.centre arrange.right arrange.top arrange.middle arrange.bottom arrange.across arrange.down "
    "arrange.lock arrange.straighten"
)


def refusals(
    project: Project, design: Design, chosen: Sequence[Element], view: View = View.OVERVIEW
) -> tuple[tuple[str, Message], ...]:
    """Return the id of each action that could only refuse, with its reason."""
    found = (
        *_of_project(project),
        *_of_sites(project, design),
        *_of_today(project, design),
        *_of_design(design),
        *_of_insertions(design),
        *_of_selection(design, chosen),
        *_of_view(design, chosen, view),
    )
    return tuple((action_id, reason) for action_ids, reason in found for action_id in action_ids.split())


def _of_project(project: Project) -> _Refusals:
    if not any(design.nodes for design in project.designs):
        yield "file.update", msg("Add a server first.")


def _of_sites(project: Project, design: Design) -> _Refusals:
    if both_sites(design, project.designs) is None:
        yield "variant.swap_sites", msg("The variant needs a primary and a secondary site.")


def _of_today(project: Project, design: Design) -> _Refusals:
    if project.today is None or design.is_today:
        yield "variant.changes_today", NO_TODAY
    if design.is_today:
        yield "variant.recommend", NOT_RECOMMENDABLE
        yield "variant.set_values variant.release_values", msg("The sizes of Today are as they were entered.")


def _of_design(design: Design) -> _Refusals:
    if not design.shown_boxes and not any(map(bounds.has_place, design.elements())):
        drawn = "file.export_picture edit.copy_picture edit.select_all arrange.auto arrange.lock_all"
        yield f"{drawn} tool.link", msg("The diagram is empty.")
    if not design.nodes:
        yield "variant.era insert.switch", msg("Add a server first.")
    if not design.vms:
        yield "variant.set_values variant.release_values", _NO_VMS
        yield "insert.backup", msg("Add or import VMs first. The backup is sized for them.")
    primary, secondary = map(design.site_with_role, (SiteRole.PRIMARY, SiteRole.SECONDARY))
    if primary is None and secondary is None:
        hosted = "insert.vm insert.file_server insert.sql_server insert.generic_service insert.lun"
        yield hosted, msg("Add a server first.")
    if (reason := why_unsuitable(design)) is not None:
        yield "variant.enabler", reason


def _of_insertions(design: Design) -> _Refusals:
    if not takes_arrays(design):
        yield "insert.array", msg("This variant keeps its volumes in storage pools.")
    trials: dict[str, Callable[[], object]] = {
        "insert.site": lambda: auto_wiring.check_site_role(design, new_elements.free_role(design, None)),
        "insert.third_site": partial(new_elements.free_role, design, SiteRole.THIRD),
        "insert.mediator": partial(new_elements.new_mediator, design, None, ""),
        "insert.witness": partial(new_elements.new_witness, design, WitnessKind.CLOUD, None, ""),
    }
    for action_id, trial in trials.items():
        try:
            trial()
        except EditRefused as refusal:
            yield action_id, refusal.message


def _of_view(design: Design, chosen: Sequence[Element], view: View) -> _Refusals:
    for placeable in PLACEABLES:
        if placeable.action and view not in placeable.views:
            yield placeable.action, _works_in(*placeable.views)
    if view is not View.OVERVIEW:
        yield "arrange.auto arrange.lock_all", _works_in(View.OVERVIEW)

    # An element is arranged in the view that stores its position.
    homes = [design.view_of(element.id) or View.OVERVIEW for element in chosen]
    if homes and homes[0] is not view:
        yield _ARRANGING, _works_in(homes[0])
        if len(chosen) == 1:
            yield "tool.join", _works_in(homes[0])


def _works_in(view: View, other: View | None = None) -> Message:
    if other is None:
        return msg("Works in the {view} view.", view=_VIEW_NAMES[view])
    return msg("Works in the {view} and {other} views.", view=_VIEW_NAMES[view], other=_VIEW_NAMES[other])


def _of_selection(design: Design, chosen: Sequence[Element]) -> _Refusals:
    if not any(design.layout.route_of(element.id) for element in chosen):
        yield "arrange.straighten", msg("This link is already routed automatically.")
    if not all(isinstance(element, ExternalBox) and not element.is_repository for element in chosen):
        yield "arrange.frame", msg("Select a box.")
    match chosen:
        case [SanLink()]:
            yield "edit.rename", msg("A SAN link cannot be renamed; it is named after its endpoints.")
        case [VirtualMachine() as role]:
            if isinstance(move := scenarios_of(design).move_of(design, role), Message):
                yield "simulate.move", move
            if design.group_of(role.id) is None:
                yield "edit.dependencies", msg("{role} is not clustered, so it has no resource group.", role=role.name)
