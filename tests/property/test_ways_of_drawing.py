"""A 2+1 that is dragged, inserted, pasted and duplicated together in any order has one bill and one failure table."""

import random
from collections import Counter
from collections.abc import Callable
from functools import cache, partial

import pytest

from designer.app.canvas.insertion import insertion
from designer.app.canvas.placer import Placer
from designer.app.canvas.vm_count import several_vms
from designer.base.texts import msg
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.costs.pricing import billed_parts
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.copying.duplicate import CopyBeside, CopyElements
from designer.editing.layout.bounds import boxes
from designer.editing.next_steps import next_steps
from designer.editing.revision.revise import revise
from designer.editing.support.auto_storage import unlinked_arrays
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.planning.storage_plans import plan_for
from designer.resilience.evaluation.matrix import matrix

ID = "design-1"
VM_COUNT = 6
NODE_COUNTS = {"site-p": 2, "site-s": 1}
PLATFORMS = [
    Platform(era=product.usual_era, storage=product.id)
    for product in OFFERED
    if product.array is not None and plan_for(product).allows(2, 1)
]
Way = Callable[[], None]


class Drawing:
    """Edits a project with the commands that the window's gestures make."""

    def __init__(self, platform: Platform, chance: random.Random) -> None:
        self.project = AddEmptyDesign(platform=platform).apply(Project())
        self.chance = chance
        self.story: list[str] = []

    @property
    def design(self) -> Design:
        return self.project.design(ID)

    def run(self, way: str, command: Command) -> None:
        self.story.append(f"{way}: {command.label(self.project)}")
        self.project = revise(self.project, command).project

    def middle_of(self, element_id: str) -> tuple[int, int]:
        box = boxes(self.design)[element_id]
        return box.x + box.width // 2, box.y + box.height // 2

    def drag(self, entry: str, at: tuple[int, int], count: int = 1) -> None:
        self._place("drag", Placer().find(entry).command(self.design, *at), count)

    def insert(self, entry: str, selected: str | None, count: int = 1) -> None:
        at = Point(0, 0) if selected is None else Point(*self.middle_of(selected))
        command = insertion(self.project, self.design, Placer().find(entry), at, settles=True)
        self._place(f"insert at {selected}", command, count)

    def _place(self, way: str, command: Command, count: int) -> None:
        if count > 1:
            command = MacroCommand(several_vms(self.design, command, count), msg("Add VMs"))
        self.run(way, command)

    def duplicate(self, element_id: str) -> None:
        self.run("duplicate", Paste(ID, copy(self.design, [element_id]), is_duplicate=True))

    def paste(self, element_id: str, selected: str) -> None:
        self.run(f"paste at {selected}", Paste(ID, copy(self.design, [element_id]), inside=selected))

    def ctrl_drag(self, element_id: str, to: tuple[int, int], site_id: str | None = None) -> None:
        x, y = self.middle_of(element_id)
        self.run("Ctrl-drag", CopyElements(ID, (element_id,), to[0] - x, to[1] - y, site_id))

    def anything(self) -> str | None:
        """Return some symbol that could be selected."""
        return self.chance.choice(sorted(boxes(self.design)) or [None])


def site_ways(drawing: Drawing) -> list[Way]:
    design = drawing.design
    if "site-s" in design.by_id:
        is_empty = not design.nodes_in("site-s") and not design.arrays_in("site-s")
        can_fill = is_empty and design.nodes_in("site-p")
        return [lambda: drawing.paste("site-p", "site-s"), lambda: drawing.duplicate("site-p")] if can_fill else []
    outline = next_steps(design)[0].outline
    on_outline = outline.x + outline.width // 2, outline.y + outline.height // 2
    ways = [lambda: drawing.drag("site", on_outline), lambda: drawing.insert("site", drawing.anything())]
    if "site-p" in design.by_id:
        ways.append(lambda: drawing.duplicate("site-p"))
        ways.append(lambda: drawing.paste("site-p", "site-p"))
        ways.append(lambda: drawing.ctrl_drag("site-p", on_outline))
    return ways


def card_ways(drawing: Drawing, entry: str, site_id: str, wanted: int) -> list[Way]:
    """Return the ways to give the site a node or an array that it lacks."""
    cards = drawing.design.nodes if entry == "node" else drawing.design.arrays
    own = [card.id for card in cards if card.site == site_id]
    if site_id not in drawing.design.by_id or len(own) >= wanted:
        return []
    middle = drawing.middle_of(site_id)
    ways = [lambda: drawing.drag(entry, middle), lambda: drawing.insert(entry, site_id)]
    if cards:
        original = drawing.chance.choice(cards).id
        ways.append(lambda: drawing.paste(original, site_id))
        ways.append(lambda: drawing.ctrl_drag(original, middle, site_id))
    if own:
        ways.append(lambda: drawing.duplicate(own[0]))
        ways.append(lambda: drawing.run("copy beside", CopyBeside(ID, own[0], 248, 0)))
    return ways


def vm_ways(drawing: Drawing) -> list[Way]:
    """Add some of the missing VMs. A single one that is put on a node would be set there, which is another design."""
    design = drawing.design
    missing = VM_COUNT - len(design.vms)
    if not missing or not design.nodes_in("site-p"):
        return []
    ways = []
    if missing > 1:
        count = drawing.chance.randint(2, missing)
        selected = drawing.chance.choice([key for key in sorted(boxes(design)) if key not in {"site-s", "s1"}])
        ways.append(lambda: drawing.drag("vm", drawing.middle_of("p1"), count))
        ways.append(lambda: drawing.insert("vm", selected, count))
    if design.vms:
        original = drawing.chance.choice(design.vms).id
        ways.append(lambda: drawing.duplicate(original))
        ways.append(lambda: drawing.paste(original, drawing.chance.choice([original, "site-p"])))
    return ways


def witness_ways(drawing: Drawing) -> list[Way]:
    if drawing.design.witness is not None:
        return []
    return [lambda: drawing.drag("witness", (600, -200)), lambda: drawing.insert("witness", drawing.anything())]


def link_ways(drawing: Drawing) -> list[Way]:
    """Return the ways to the replication link, and after it to the mediator."""
    steps = [step for step in next_steps(drawing.design) if step.id in {"replication", "mediator"}]
    ways = [partial(drawing.run, "outline", step.command) for step in steps if step.outline is not None]
    if arrays := unlinked_arrays(drawing.design):
        ways.append(partial(drawing.run, "connect", Connect(ID, arrays[1].id, arrays[0].id)))
    return ways


def open_ways(drawing: Drawing) -> list[list[Way]]:
    """Return the ways to each part that can be drawn next."""
    if "s2" in drawing.design.by_id:  # it came with the copy of the site
        return [[lambda: drawing.run("delete", RemoveElements(ID, ("s2",)))]]
    parts = [site_ways(drawing), vm_ways(drawing), witness_ways(drawing), link_ways(drawing)]
    for site_id, node_count in NODE_COUNTS.items():
        parts.append(card_ways(drawing, "node", site_id, node_count))
        parts.append(card_ways(drawing, "array", site_id, 1))
    return [ways for ways in parts if ways]


def results(drawing: Drawing) -> dict[str, object]:
    """Add 1+1 and 2+2, and return the names, the bill and the failure table of all three variants."""
    for count in (1, 2):
        drawing.run("add", AddVariant(ID, count, count))
    prices = drawing.project.prices
    found: dict[str, object] = {}
    for design in drawing.project.designs:
        bill: Counter[str] = Counter()
        for part in billed_parts(design, prices):
            bill[f"{part.title} ({part.kind})"] += part.count
        failures = {}
        for row in matrix(design):
            failures[row.event] = row.verdict.outcome, row.verdict.data_loss, row.verdict.rto_us
        found[f"{design.label} names"] = sorted(card.name for card in (*design.sites, *design.nodes, *design.arrays))
        found[f"{design.label} bill"] = dict(bill)
        found[f"{design.label} overview"] = [
            (cell.event, str(cell.text), str(cell.note)) for cell in if_this_fails(design)
        ]
        found[f"{design.label} failures"] = failures
    return found


@cache
def dragged(platform: Platform) -> dict[str, object]:
    """Return the results of the drags and clicks of the first tutorial."""
    drawing = Drawing(platform, random.Random(0))
    for site_id, node_count in NODE_COUNTS.items():
        drawing.drag("site", (0, 0) if site_id == "site-p" else drawing.middle_of("site-p"))
        for entry in ["node"] * node_count + ["array"]:
            drawing.drag(entry, drawing.middle_of(site_id))
    while ways := link_ways(drawing):
        ways[0]()
    drawing.drag("vm", drawing.middle_of("p1"), VM_COUNT)
    drawing.drag("witness", (600, -200))
    return results(drawing)


CASES = [(Platform(), seed) for seed in range(24)] + [(platform, seed) for platform in PLATFORMS for seed in (100, 101)]


@pytest.mark.sweep
@pytest.mark.parametrize(("platform", "seed"), CASES, ids=lambda value: getattr(value, "storage", None))
def test_every_way_and_order_gives_one_bill_and_one_failure_table(platform: Platform, seed: int) -> None:
    chance = random.Random(f"{platform.storage}{seed}")
    drawing = Drawing(platform, chance)
    while parts := open_ways(drawing):
        chance.choice(chance.choice(parts))()

    assert [step.id for step in next_steps(drawing.design) if step.is_due] == [], drawing.story
    found = results(drawing)
    assert list(found) == list(dragged(platform))
    for subject, expected in dragged(platform).items():
        assert found[subject] == expected, (subject, drawing.story)
