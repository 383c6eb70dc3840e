"""Decide what a shape is, only where the drawing leaves no doubt or the user has said so.

A keyword or a server stencil is not enough: “BMC ports (Node 1-2)” and “Utility Server” are no cluster nodes. The whole
title must designate one machine.
"""

import re
from fnmatch import fnmatchcase

from designer.base.texts import msg
from designer.importing.diagrams import vocabulary
from designer.importing.diagrams.diagram import DiagramShape, title_of
from designer.importing.diagrams.kinds import ShapeKind
from designer.importing.draft import DoubtfulShape, ImportOptions
from designer.importing.inventory import Subject
from designer.model.array_names import family_of_array

NOT_TAKEN = msg("not clearly a host or VM")

_VM = r"(?:vm|virtual machine|virtualni (?:stroj|server))"
_VM_TITLE = re.compile(rf"{_VM}(?:[ _-]?(?:[a-z][\w-]*)?\d+| ?\d*: ?[a-z][\w.-]*)(?: \(.*\))?|[\w.-]+ \({_VM}\)")
_VM_TITLE_ON_HOST = re.compile(rf"{_VM}(?:[ _-][\w.-]+)?")
_VM_TYPE = re.compile(_VM)
_ARRAY_TITLE = re.compile(r".*\b(?:array|pole)\b.*|(?:san )?(?:storage|uloziste)(?:[ -]?(?:[a-z]|\d+))?")


def certain_kind(shape: DiagramShape, *, is_on_host: bool) -> ShapeKind | None:
    """Return the kind that the shape's data or title states, or None. On a host, only a VM is recognised."""
    title, types = vocabulary.plain(title_of(shape)), set(map(vocabulary.plain, vocabulary.types_of(shape)))
    is_vm = _VM_TITLE.fullmatch(title) or (is_on_host and _VM_TITLE_ON_HOST.fullmatch(title))
    if any(map(_VM_TYPE.fullmatch, types)) or (is_vm and not vocabulary.is_accessory(title)):
        return ShapeKind.VM
    if is_on_host:
        return None
    if types & vocabulary.HOST_WORDS or vocabulary.is_host(shape.label):
        return ShapeKind.NODE
    kind = vocabulary.kind_of(DiagramShape(shape.id, title, shape.words, facts=shape.facts))
    is_array = kind is ShapeKind.ARRAY and (family_of_array(shape.label) or _ARRAY_TITLE.fullmatch(title))
    return kind if is_array or kind is ShapeKind.WITNESS else None


def chosen_kind(shape: DiagramShape, options: ImportOptions) -> ShapeKind | None:
    """Return the kind that the user gave the shape, by its key or a pattern for its title."""
    title = title_of(shape).casefold() if shape.label.strip() else ""
    for kind, patterns in ((ShapeKind.VM, options.guests), (ShapeKind.NODE, options.hosts)):
        if _key(shape) in patterns or (title and any(fnmatchcase(title, pattern.casefold()) for pattern in patterns)):
            return kind
    return None


def doubtful(shape: DiagramShape, name: str, place: str, *, is_on_host: bool) -> DoubtfulShape:
    """Offer a shape to the user, as a VM if it lies on a host or its words suggest one."""
    is_vm = is_on_host or vocabulary.kind_of(shape) is ShapeKind.VM
    return DoubtfulShape(_key(shape), name, Subject.VM if is_vm else Subject.HOST, place)


def _key(shape: DiagramShape) -> str:
    return f"#{shape.id}"
