"""What the architect has drawn, named and placed outlasts any order of drawing, tidying, adding and proposing.

Each seed is one sitting. The test keeps its own record of what was done by hand, and holds every variant against it
after each step.
"""

import random

import pytest

from designer.base.errors import EditRefused
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.drawing.diagram.compose import PictureOptions
from designer.editing.commands.drawn_shapes import draw_box
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.placement import ArrangeDesign, MoveElements
from designer.editing.commands.properties import MoveVms
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.revision.revise import revise
from designer.model.era import Era
from designer.model.storage.catalogue import HYPER_V_REPLICA, STORAGE_REPLICA
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.frames import covered_titles, holds, members, round_them
from tests.support.pictures import drawn

SEEDS = range(40)
STEPS = 12
MOST_VARIANTS = 5
FRAMED = [("array-p",), ("array-s",), ("p1",), ("s1",), ("p1", "p2"), ("site-s",)]


class Sitting:
    """``names`` and ``placements`` are by the id of a variant, and ``frames`` holds the members by that of a frame."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        design = built(Blueprint(2, 1, vms=4, era=Era.W2025))
        self.project = project_of(design)
        self.names = {design.id: {}}
        self.placements = {design.id: {}}
        self.frames = {}
        self.steps = []

    def step(self):
        actions = [self.draw, self.frame, self.move_site, self.move_frame, self.tidy, self.name, self.place_vm]
        if len(self.project.designs) < MOST_VARIANTS:
            actions += [self.add_variant, self.add_variant, self.duplicate, self.propose]
        action = self.frame if not self.frames and self.random.random() < 0.5 else self.random.choice(actions)
        design = self.random.choice([design for design in self.project.designs if not design.is_proposal])
        self.steps.append(f"{action.__name__} in {design.id}")
        action(design)

    def run(self, command, design):
        """Return the variants that the command adds."""
        before = self.project
        self.project = revise(before, command, design.id).project
        known = {old.id for old in before.designs}
        added = [new for new in self.project.designs if new.id not in known]
        if added:
            labels = {old.id: old.label for old in before.designs if not old.is_proposal}
            assert {key: self.project.design(key).label for key in labels} == labels
        return added

    def draw(self, design):
        whole = bounds.bounding_box(bounds.boxes(design).values())
        rect = Box(whole.x - 280, whole.y + self.random.randrange(0, 400, 8), self.random.randrange(120, 240, 8), 64)
        command = draw_box(design, rect)
        box_id = command.new_id(self.project)
        self.run(command, design)
        assert bounds.boxes(self.project.design(design.id)) == bounds.boxes(design) | {box_id: rect}

    def frame(self, design):
        taken = {key for held in self.frames.values() for key in held}
        choices = [*FRAMED, *((box.id,) for box in design.client_boxes)]
        choices = [keys for keys in choices if taken.isdisjoint(keys) and all(key in design.by_id for key in keys)]
        if not choices:
            return
        enclosed = self.random.choice(choices)
        rect = round_them(design, enclosed, self.random.choice((4, 8, 12)))
        command = draw_box(design, rect)
        frame_id = command.new_id(self.project)
        self.run(command, design)
        self.frames[frame_id] = set(enclosed)
        assert bounds.boxes(self.project.design(design.id)) == bounds.boxes(design) | {frame_id: rect}

    def move_site(self, design):
        site = self.random.choice(design.sites)
        self.run(MoveElements(design.id, (site.id,), *self._offset(160)), design)

    def move_frame(self, design):
        if design.frames:
            self.run(MoveElements(design.id, (self.random.choice(design.frames).id,), *self._offset(8)), design)

    def tidy(self, design):
        self.run(ArrangeDesign(design.id), design)

    def name(self, design):
        element = self.random.choice((*design.nodes, *design.arrays))
        name = f"LDS-{element.id.upper()}"
        self.run(RenameElement(design.id, element.id, name), design)
        self.names[design.id][element.id] = name

    def place_vm(self, design):
        vm = self.random.choice(design.vms)
        others = [node for node in design.nodes_in(design.node(vm.node).site) if node.id != vm.node]
        if others:
            node = self.random.choice(others)
            self.run(MoveVms(design.id, (vm.id,), node.id), design)
            self.placements[design.id][vm.id] = node.id

    def add_variant(self, design):
        counts = self.random.choice([(1, 1), (2, 2), (3, 2), (3, 3), (2, 0)])
        try:
            added = self.run(AddVariant(design.id, *counts), design)
        except EditRefused:
            return
        self._inherit(added, design, self.placements[design.id])

    def duplicate(self, design):
        self._inherit(self.run(DuplicateDesign(design.id), design), design, self.placements[design.id])

    def propose(self, design):
        scope = ProposalScope(products=(self.random.choice((STORAGE_REPLICA, HYPER_V_REPLICA)),))
        self._inherit(self.run(proposal_command(propose(self.project, scope)), design), design, {})

    def _inherit(self, added, source, placements):
        for design in added:
            self.names[design.id] = {key: name for key, name in self.names[source.id].items() if key in design.by_id}
            self.placements[design.id] = {vm: node for vm, node in placements.items() if node in design.by_id}

    def _offset(self, most):
        return self.random.randrange(-most, most + 1, 8), self.random.randrange(-most, most + 1, 8)

    def check(self, design):
        names = self.names[design.id]
        assert {key: design.name_of(key) for key in names} == names
        placements = self.placements[design.id]
        assert {key: design.vm(key).node for key in placements} == placements

        scene = drawn(design, options=PictureOptions(least_text=self.random.choice((0.0, 16.0)), is_on_screen=True))
        assert covered_titles(scene) == []
        for frame_id, held in self.frames.items():
            present = held & design.by_id.keys()
            assert members(design, frame_id) >= held
            assert (frame_id in scene.by_key) == bool(present)
            assert holds(design, frame_id, *present)


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_nothing_done_by_hand_is_lost(seed):
    sitting = Sitting(seed)
    for _ in range(STEPS):
        before = sitting.project.designs
        sitting.step()
        for design in sitting.project.designs:
            if design not in before:
                print(sitting.steps, design.id)  # noqa: T201 - shown with a failure
                sitting.check(design)
