"""However a design is drawn and named, nothing in its picture covers anything else, and every name is whole."""

import random
from collections.abc import Iterator
from itertools import combinations
from statistics import median

import pytest

from designer.app.canvas.placer import Placer
from designer.base.errors import EditRefused
from designer.base.texts import ENGLISH, msg
from designer.drawing.diagram.cluster_frames import is_cluster_outline
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.outline_places import outline_places
from designer.drawing.graphics.geometry import Rect, corners_of
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, Scene
from designer.drawing.views.view import exported_view
from designer.editing.commands.elements import AddElement, RenameElement
from designer.editing.commands.placement import ResizeSite
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.layout.bounds import boxes
from designer.editing.next_steps import next_steps
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.view import View
from designer.planning.extent import main_sites
from designer.report.content import Figure, Storyboard, Table, walk
from designer.report.profile import Profile
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import SlidePicture
from tests.support.documents import assemble, gather
from tests.support.pictures import RULER, drawn, overlaps_in, texts_in

ID = "design-1"
TODAY = "2027-01-05"
LONGEST_NAME = 40
TEXT_SIZES = (0, 14, 18, 22, 30)
"""The least text of the canvas, from full detail to a zoom of 37 %."""
LEAST_SHARE = 1 / 3
"""A long name may be set this much smaller than the other texts, which are very large in a small figure."""
WORDS = (
    *("Frankfurt", "Ausweichrechenzentrum", "Süd", "Nord", "Pure", "FlashArray", "X70"),
    *("Datové", "centrum", "Kolín", "PROD", "HV", "Halle", "West"),
)
CASES = [
    pytest.param(product, seed, id=f"{product.id}-{seed}", marks=() if seed < 1 else pytest.mark.release)
    for product in OFFERED
    for seed in range(15)
]
"""Every change is checked on one seed of each product."""


class Drawing:
    """Draws a design by the outlines and the palette, in the order that chance gives."""

    def __init__(self, platform: Platform, chance: random.Random) -> None:
        self.project = AddEmptyDesign(platform=platform).apply(Project())
        self.chance = chance
        self.story: list[str] = []
        self.typed: dict[str, str] = {}
        """The names that were typed, by the element's id. That of the cluster has an empty id."""
        self._extras = chance.sample(["node", "node", "node", "vm", "box", "witness", "mediator"], 4)

    @property
    def design(self) -> Design:
        return self.project.design(ID)

    def steps(self) -> Iterator[None]:
        """Draw until nothing is missing, and pause after each step."""
        self._run(self._site_by_hand() if self.chance.random() < 0.5 else self._from_palette("site"))
        yield
        while ways := self._ways():
            known = set(self.design.by_id)
            way = self.chance.choice(ways)
            if way in self._extras:
                self._extras.remove(way)
            try:
                self._run(self._from_palette(way) if isinstance(way, str) else way)
            except EditRefused:
                assert isinstance(way, str), self.story
                continue
            yield
            self._rename(known)
            yield

    def _ways(self) -> list[Command | str]:
        """Return the commands of the outlines, and the palette's entries."""
        due = [step for step in next_steps(self.design, vms=6) if step.command]
        entries = {"sites": "site", "nodes": "node", "storage": "array"}
        is_crowded = len(self.design.nodes) > 5 or len(self.design.arrays) > 1
        missing = [entries[step.id] for step in due if step.id in entries and step.outline and not is_crowded]
        return [*(step.command for step in due), *missing, *self._extras[:1]]

    def _site_by_hand(self) -> Command:
        x, y = (8 * self.chance.randint(-20, 40) for _ in range(2))
        width, height = 8 * self.chance.randint(20, 80), 8 * self.chance.randint(14, 60)
        adding = AddElement(ID, ElementKind.SITE, x, y, wired=True)
        site_id = adding.new_id(self.project)
        return MacroCommand((adding, ResizeSite(ID, site_id, x, y, width, height)), msg("Add a site"))

    def _from_palette(self, entry: str) -> Command:
        """Insert the entry at its usual place, or drop it: a site beside the first, and anything else into a site."""
        sites = [boxes(self.design)[site.id] for site in main_sites(self.design)]
        if not sites:
            return Placer().find(entry).command(self.design, 0, 0)
        site = self.chance.choice(sites)
        x, y = site.x + site.width // 2, site.y + site.height // 2
        if entry == "site":
            x, y = site.right + self.chance.randint(100, 1200), y + self.chance.randint(-150, 150)
        # A box that is dropped on a card stays there, and that overlap would be the user's.
        settles = self.chance.random() < 0.5 or entry == "box"
        return Placer().find(entry).command(self.design, x, y, settles=settles)

    def _rename(self, known: set[str]) -> None:
        design = self.design
        witness = [design.witness] if design.witness else []
        named = [*design.sites, *design.nodes, *design.arrays, *witness, *design.mediators, *design.boxes, *design.vms]
        for element in named:
            is_due = element.id not in known or (element in design.sites and element.id not in self.typed)
            if is_due and self.chance.random() < 0.7:
                self._run(RenameElement(ID, element.id, self._new_name(element.id)))
        if design.nodes[1:] and "" not in self.typed:
            self._run(SetClusterSetting(ID, "name", self._new_name("")))

    def _new_name(self, element_id: str) -> str:
        length = self.chance.choice([LONGEST_NAME, LONGEST_NAME, self.chance.randint(8, LONGEST_NAME)])
        name = self.chance.choice(" -").join(self.chance.sample(WORDS, 9))[: length - 2] + f"{len(self.typed):02}"
        self.typed[element_id] = name.upper() if self.chance.random() < 0.25 else name
        return self.typed[element_id]

    def _run(self, command: Command) -> None:
        self.story.append(ENGLISH.render(command.label(self.project)))
        self.project = revise(self.project, command).project

    def names(self) -> list[str]:
        """Return the typed names that the overview must show. VMs may be counted."""
        design = self.design
        shown = design.by_id.keys() - {vm.id for vm in design.vms}
        return [name for key, name in self.typed.items() if key in shown or not key]


def text_rects(scene: Scene) -> list[tuple[str, Rect]]:
    """Return the part of each text that its capitals take."""
    return [(text.text, rect.grown(-0.2 * rect.height)) for item in scene.items for text, rect in texts_in(item)]


def faults_of_texts(scene: Scene, names: list[str]) -> list[str]:
    """List the names that the scene lacks, the texts that it has cut, and those that cover each other."""
    texts = [text for text, _ in texts_of(scene.marks)]
    letters = "".join(text.text for text in texts).replace(" ", "")
    faults = [f"lacks {name}" for name in names if name.replace(" ", "") not in letters]
    faults += [f"cuts {text.text}" for text in texts if "…" in text.text.replace(" … ", "")]
    for (first, one), (second, other) in combinations(text_rects(scene), 2):
        if one.overlaps(other):
            faults.append(f"{first} covers {second}")
    return faults


def faults_of_export(scene: Scene, names: list[str]) -> list[str]:
    """Also list the names that are cut, numbered or too small to read."""
    texts = [text for text, _ in texts_of(scene.marks)]
    faults = faults_of_texts(scene, names)
    faults += [f"replaces a name by {text.text}" for text in texts if text.cut or text.text.startswith("(1)")]
    heights = [(rect.height, text) for text, rect in text_rects(scene)]
    usual = median(height for height, _ in heights) if heights else 0
    return faults + [f"{text} is tiny" for height, text in heights if height < LEAST_SHARE * usual]


def faults_of_outlines(design: Design, scene: Scene) -> list[str]:
    wanted = {step.id: step.outline for step in next_steps(design) if step.outline}
    site_ids = {step.id: step.site for step in next_steps(design) if step.site}
    outlines = list(outline_places(scene, wanted, site_ids).items())
    solid = [item for item in scene.items if not item.is_line and item.z > SITE_Z + 1]
    others = [*text_rects(scene), *((item.key, item.outline.bounds()) for item in solid)]
    pairs = [*combinations(outlines, 2), *((outline, other) for outline in outlines for other in others)]
    return [f"the outline of {first} covers {second}" for (first, one), (second, other) in pairs if one.overlaps(other)]


def faults_of_sites(design: Design, scene: Scene) -> list[str]:
    """List what shows that the sites are not level, and the titles that the cluster's outline reaches."""
    sites = [scene.by_key[site.id] for site in main_sites(design)]
    frames = [site.outline.bounds() for site in sites]
    faults = ["the sites are not level"] if len({frame.y for frame in frames}) > 1 else []
    if not design.replica:
        lans = [scene.by_key[link.id] for link in design.network_links if link.id in scene.by_key]
        faults += ["the LAN kinks" for lan in lans if len({corner.y for corner in corners_of(lan.outline)}) > 1]
    clusters = [item.outline.bounds() for item in scene.items if is_cluster_outline(item) and item.z < LABEL_Z]
    for text, rect in (title for site in sites for title in texts_in(site)):
        faults += [f"the cluster's outline reaches {text.text}" for cluster in clusters if cluster.overlaps(rect)]
    return faults


def printed_scenes(project: Project) -> Iterator[tuple[str, Scene]]:
    """Yield the pictures of both documents and of the slides."""
    evidence = gather(project, ENGLISH, RULER, today=TODAY)
    for profile in (Profile.HLD, Profile.LLD):
        document = assemble(evidence, profile, TODAY)
        if document.cover.picture:
            yield "cover", document.cover.picture
        for block in walk(document.blocks):
            if isinstance(block, Figure):
                yield ENGLISH.render(block.caption), block.scene
            elif isinstance(block, Storyboard):
                yield from ((ENGLISH.render(block.caption), frame.scene) for frame in block.frames)
            elif isinstance(block, Table):
                yield from (("table", picture) for picture in block.pictures)
    for slide in build_deck(evidence).slides:
        yield from ((f"slide {slide.topic}", part.scene) for part in slide.parts if isinstance(part, SlidePicture))


@pytest.mark.every_case
@pytest.mark.parametrize(("product", "seed"), CASES)
def test_the_picture_is_clean_and_its_names_are_whole_after_every_step(product, seed):
    chance = random.Random(f"{product.id}{seed}")
    drawing = Drawing(Platform(era=product.usual_era, storage=product.id), chance)
    for _ in drawing.steps():
        design, names, least_text = drawing.design, drawing.names(), chance.choice(TEXT_SIZES)
        canvas = drawn(design, options=PictureOptions(least_text=least_text, legend=False, is_on_screen=True))
        faults = [*overlaps_in(canvas, design), *faults_of_outlines(design, canvas), *faults_of_sites(design, canvas)]
        assert faults + faults_of_texts(canvas, names) == [], (least_text, drawing.story)

        exported = exported_view(design, View.OVERVIEW, RULER, ENGLISH)
        assert overlaps_in(exported, design) + faults_of_export(exported, names) == [], drawing.story

    pictures = [(view.value, exported_view(design, view, RULER, ENGLISH)) for view in (View.NETWORK, View.STORAGE)]
    faults = []
    for title, scene in (*pictures, *printed_scenes(drawing.project)):
        is_overview = "cluster-outline:" + design.nodes[0].id in scene.by_key
        faults += [f"{title}: {fault}" for fault in faults_of_export(scene, names if is_overview else [])]
    assert faults == [], drawing.story
