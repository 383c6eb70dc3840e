"""The chapters of a document in the architect's order. A chapter's key is a ``Chapter`` value or an own chapter's."""

from collections.abc import Collection, Sequence
from itertools import count

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.authoring import OWN_PREFIX, ChapterText, Outline
from designer.model.project_data.register import DocumentDetails
from designer.report.chapter import (
    HLD_TITLES,
    Chapter,
    chapters_of,
    heading_in,
    optional_chapters,
    variants_heading,
)
from designer.report.profile import Profile


def ordered_chapters(details: DocumentDetails, profile: Profile) -> tuple[str, ...]:
    """Return all of a profile's chapters, the omitted ones too.

    A chapter that the stored order does not name follows the one before it in the default order, where own chapters
    come before the glossary.
    """
    default: list[str] = [chapter.value for chapter in chapters_of(profile)]
    place = default.index(Chapter.GLOSSARY) if Chapter.GLOSSARY in default else len(default)
    default[place:place] = [text.chapter for text in details.chapters if text.is_own]
    order = [key for key in dict.fromkeys(_outline(details, profile).order) if key in default]
    for at, key in enumerate(default):
        if key not in order:
            order.insert(order.index(default[at - 1]) + 1 if at else 0, key)
    return tuple(order)


def omitted_chapters(details: DocumentDetails, profile: Profile) -> frozenset[str]:
    return frozenset(_outline(details, profile).omitted)


def printed_chapters(
    details: DocumentDetails, profile: Profile, without: Collection[Chapter] = (), also: Collection[Chapter] = ()
) -> tuple[str, ...]:
    """Return the chapters that are ticked or in ``also``, and not in ``without``; those of other profiles last."""
    order = dict.fromkeys(
        (*ordered_chapters(details, profile), *(chapter.value for chapter in Chapter if chapter in also))
    )
    omitted = {*without, *omitted_chapters(details, profile).difference(also)}
    return tuple(key for key in order if key not in omitted)


def generated_chapter(key: str) -> Chapter | None:
    """Return the generated chapter with this key; None for an own one."""
    return None if key.startswith(OWN_PREFIX) else Chapter(key)


def chapter_title(details: DocumentDetails, key: str) -> Message | str:
    """Return the architect's title, or else the default one."""
    chapter = generated_chapter(key)
    return details.text_of(key).title or (msg("New chapter") if chapter is None else chapter.heading)


def listed_title(project: Project, profile: Profile, key: str, design: Design | None = None) -> Message | str:
    """Return the heading that the chapter has in the document about ``design``, or else about the main one."""
    details = project.document
    if title := details.text_of(key).title:
        return title
    if key == Chapter.VARIANTS:
        return variants_heading(profile)
    if profile is Profile.HLD and key in HLD_TITLES:
        return HLD_TITLES[Chapter(key)]
    if key == Chapter.SITES and Chapter.NETWORKS in set(chapters_of(profile)) - omitted_chapters(details, profile):
        return msg("Sites, servers and VMs")
    chapter = generated_chapter(key)
    return chapter_title(details, key) if chapter is None else heading_in(design or project.main_design(), chapter)


def arranged(
    details: DocumentDetails, profile: Profile, order: Sequence[str], omitted: Collection[str]
) -> DocumentDetails:
    """Store one profile's order and omitted chapters."""
    outline = Outline(
        profile=profile.value, order=tuple(map(str, order)), omitted=tuple(sorted(str(key) for key in omitted))
    )
    by_profile = {known.profile: known for known in (*details.outlines, outline)}
    return details.evolve(outlines=tuple(by_profile.values()))


def with_own_chapter(details: DocumentDetails, profile: Profile, title: str, after: str) -> tuple[DocumentDetails, str]:
    """Add a chapter after another one and return its key too. The other profiles list it as omitted."""
    taken = {text.chapter for text in details.chapters}
    key = next(key for number in count(1) if (key := f"{OWN_PREFIX}{number}") not in taken)
    order = list(ordered_chapters(details, profile))
    order.insert(order.index(after) + 1, key)
    details = details.with_text(ChapterText(chapter=key, title=title))
    for other in Profile:
        known = _outline(details, other)
        if other is profile:
            details = arranged(details, other, order, set(known.omitted) - {key})
        else:
            details = arranged(details, other, known.order, {*known.omitted, key})
    return details, key


def without_own_chapter(details: DocumentDetails, key: str) -> DocumentDetails:
    """Remove an own chapter from all profiles."""
    chapters = tuple(text for text in details.chapters if text.chapter != key)
    outlines = []
    for outline in details.outlines:
        order = tuple(other for other in outline.order if other != key)
        omitted = tuple(other for other in outline.omitted if other != key)
        outlines.append(outline.evolve(order=order, omitted=omitted))
    return details.evolve(chapters=chapters, outlines=tuple(outlines))


def _outline(details: DocumentDetails, profile: Profile) -> Outline:
    """An optional chapter that no stored choice names is left out, unless the architect has written in it."""
    stored = next(
        (outline for outline in details.outlines if outline.profile == profile), Outline(profile=profile.value)
    )
    chosen = {*stored.order, *stored.omitted, *(text.chapter for text in details.chapters)}
    unasked = (chapter.value for chapter in optional_chapters(profile) if chapter not in chosen)
    return stored.evolve(omitted=(*stored.omitted, *unasked))
