"""Finding badges overlaid on a diagram. Separate from simulation overlays, so that startup skips the engine."""

from collections.abc import Iterable, Sequence
from functools import lru_cache, reduce
from typing import Protocol

from msgspec import Struct

from designer.base.texts import Message, Translator, msg
from designer.drawing.graphics.geometry import Curve, Point, Rect, circle, point_along, scaling, translation
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Mark, bounds_of
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import BADGE_Z, LABEL_Z, Scene, SceneItem
from designer.drawing.symbols.badge import BADGE_RADIUS, LEAST_TEXT, SEVERITIES, badge
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site
from designer.model.workload import ResourceGroup, VirtualMachine

_SMALL = 0.75


class FindingLike(Protocol):
    """The part of a finding that a badge needs."""

    @property
    def severity(self) -> str:
        """``error``, ``warning`` or ``info``."""

    @property
    def subjects(self) -> tuple[str, ...]:
        """Ids of the affected elements."""

    @property
    def message(self) -> Message:
        """Description of the problem."""

    @property
    def waived(self) -> bool:
        """Whether the finding has a waiver."""


class Badge(Struct, frozen=True):
    """The findings at one scene item: their highest severity, count and messages, and the findings, gravest first."""

    key: str
    severity: str
    count: int
    messages: tuple[Message, ...]
    findings: tuple[FindingLike, ...] = ()


def badges_of(design: Design, scene: Scene, findings: Iterable[FindingLike]) -> tuple[Badge, ...]:
    """Return the badges of the unwaived errors and warnings, in drawing order. Each finding is in one badge.

    Elements without a symbol use a stand-in: a LUN its array, a group its VM. A VM uses its node, since a badge would
    cover its name.
    """
    by_item: dict[str, list[FindingLike]] = {}
    for finding in findings:
        if not finding.waived and finding.severity != SEVERITIES[-1]:
            keys = (_key_of(design, scene, subject) for subject in _site_before_nodes(design, finding.subjects))
            if key := next(filter(None, keys), None):
                by_item.setdefault(key, []).append(finding)
    return tuple(_badge(item.key, by_item[item.key]) for item in scene.items if item.key in by_item)


def findings_overlay(
    design: Design,
    scene: Scene,
    findings: Iterable[FindingLike],
    *,
    ruler: TextRuler,
    translator: Translator,
    least_text: float = 0.0,
) -> tuple[SceneItem, ...]:
    """The badges as scene items (keys ``badge:…``), to be added with :meth:`Scene.with_items`."""
    lettering = Lettering(ruler, translator)
    badges = badges_of(design, scene, findings)
    return tuple(_badge_item(scene, item_badge, lettering, least_text) for item_badge in badges)


def _site_before_nodes(design: Design, subjects: tuple[str, ...]) -> Sequence[str]:
    """Keep the rule's order, except that a finding about nodes and a site is about the site."""
    names_site = any(isinstance(design.find(subject), Site) for subject in subjects)
    return sorted(subjects, key=lambda subject: isinstance(design.find(subject), Node)) if names_site else subjects


def _key_of(design: Design, scene: Scene, subject: str) -> str | None:
    """Return the key of the item that represents a finding's subject; None if it is not drawn."""
    item, element = scene.by_key.get(subject), design.find(subject)
    if isinstance(element, VirtualMachine):
        return _key_of(design, scene, element.node)
    if item is not None:
        label = f"{subject}:label"
        return label if item.is_line and label in scene.by_key else subject
    if isinstance(element, ResourceGroup):
        return _key_of(design, scene, element.vm)
    store = element.r1.array if isinstance(element, LunPair) else None
    return next((group.key for group in scene.items_of(subject) if group.members), store)


def _badge(key: str, findings: Sequence[FindingLike]) -> Badge:
    highest = min((str(finding.severity) for finding in findings), key=SEVERITIES.index)
    ordered = sorted(findings, key=lambda finding: SEVERITIES.index(str(finding.severity)))
    return Badge(key, highest, len(findings), tuple(finding.message for finding in ordered), tuple(ordered))


def _badge_item(scene: Scene, item_badge: Badge, lettering: Lettering, least_text: float) -> SceneItem:
    item = scene.by_key[item_badge.key]
    factor = max(_SMALL if item.part_of else 1.0, least_text / LEAST_TEXT)
    drawn = _badge_shape(item_badge.severity, _corner(item, factor), factor, lettering)
    hint = reduce(lambda above, below: msg("{above}\n\n{below}", above=above, below=below), item_badge.messages)
    key, is_error = f"badge:{item_badge.key}", item_badge.severity == SEVERITIES[0]
    return SceneItem(key, item.element_id, BADGE_Z, *drawn, hint=hint, is_alarming=is_error)


@lru_cache(maxsize=1024)
def _badge_shape(severity: str, at: Point, factor: float, lettering: Lettering) -> tuple[tuple[Mark, ...], Curve, Rect]:
    """Build the marks, outline and bounds of a badge."""
    marks = (Group((Group(badge(severity, lettering), scaling(factor)),), translation(at.x, at.y)),)
    return marks, circle(at, BADGE_RADIUS * factor), bounds_of(marks)


def _corner(item: SceneItem, factor: float) -> Point:
    """Return the badge position: the upper right corner, further out for a label and for an enlarged badge."""
    if item.is_line:
        return point_along(item.outline.flattened()[0], 0.5)
    box, growth = item.outline.bounds(), BADGE_RADIUS * max(0.0, factor - 1)
    return Point(box.right + (3.0 + growth if item.z == LABEL_Z else 0.0), box.y - growth)
