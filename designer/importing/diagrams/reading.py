"""Import one page of a diagram: restore a design exported by this program, or draft one from any other."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from copy import replace

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.importing.diagrams import limits
from designer.importing.diagrams.diagram import Diagram
from designer.importing.diagrams.drafting import draft_of
from designer.importing.diagrams.extraction import Survey, survey
from designer.importing.diagrams.pictured import is_picture_only
from designer.importing.diagrams.restoring import doubtful_additions, is_ours, restore
from designer.importing.diagrams.site_assignment import apply_site_assignments, rehome_moved_nodes
from designer.importing.draft import DoubtfulShape, Draft, ImportOptions, Line, Reading
from designer.importing.inventory import Origin, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.model.design import Design
from designer.planning.kept_values import with_kept_values

_MOST_LISTED = 8


def drawings(product: str, read: Callable[[Contents], tuple[Diagram, ...]]) -> Callable[[Contents], Reading]:
    """Adapt a page reader to the interface used in ``formats``."""

    def reading(contents: Contents) -> Reading:
        with _refusing_depth(contents.name):
            pages = read(contents)
        importable = tuple(page for page in pages if not is_picture_only(page))
        if pages and not importable:
            raise _picture_only(contents.name)
        return DrawnReading(contents.name, Origin(product), importable)

    return reading


class DrawnReading(Struct, frozen=True):
    """The pages of a drawing."""

    name: str
    origin: Origin
    pages: tuple[Diagram, ...]

    @property
    def holds_design(self) -> bool:
        """Whether this program exported one of the pages with the design's data."""
        return any(map(is_ours, self.pages))

    def drafted(self, wishes: ImportOptions) -> Draft:
        """Use the page exported by this program, else the one with the most hosts and VMs.

        When anonymising, an exported page is read like a third-party one, because its shape data could identify the
        customer.
        """
        with _refusing_depth(self.name):
            ours = next(filter(is_ours, self.pages), None)
            if ours is not None and not wishes.pseudonyms:
                return self._restored(ours, wishes)
            draft = self._surveyed(wishes)
        return replace(draft, design=_as_drawn(draft.design))

    def doubtful_shapes(self) -> tuple[DoubtfulShape, ...]:
        """List the shapes that are only taken on request. Raises ``InventoryUnreadable``."""
        with _refusing_depth(self.name):
            ours = next(filter(is_ours, self.pages), None)
            return self._best_page()[1].doubtful if ours is None else doubtful_additions(ours)

    def _restored(self, ours: Diagram, options: ImportOptions) -> Draft:
        page, left_out = apply_site_assignments(ours, options)
        draft = restore(page, self.origin, self.name, options)
        if page == ours:
            return draft
        design = rehome_moved_nodes(restore(ours, self.origin, self.name, options).design, draft.design)
        return replace(draft, design=design, lines=(*draft.lines, *left_out))

    def _surveyed(self, options: ImportOptions) -> Draft:
        page, surveyed = self._best_page()
        if options.hosts or options.guests:
            surveyed = survey(page, self.origin, options)
        if surveyed.doubtful and not _machine_count(surveyed):
            raise _nothing_certain(self.name, surveyed.doubtful)
        draft = draft_of(surveyed, options, self.name)
        others = (other.name for other in self.pages if other is not page)
        left = tuple(Line(Subject.SHAPE, title, reason=msg("on another page of the diagram")) for title in others)
        return replace(draft, lines=(*draft.lines, *left))

    def _best_page(self) -> tuple[Diagram, Survey]:
        """Choose the page without the user's choices, so that taking a shape does not change it."""
        if not self.pages:
            raise errors.empty(self.name)
        most = max(len(page.shapes) for page in self.pages)
        if most > limits.MOST_SHAPES_ON_PAGE:
            raise limits.too_many_shapes(self.name, most)
        surveys = ((page, survey(page, self.origin)) for page in self.pages)
        return max(surveys, key=lambda pair: (_machine_count(pair[1]), len(pair[1].doubtful)))


def _as_drawn(design: Design) -> Design:
    """Set what generating would change."""
    if design.vms:
        with suppress(DesignerError):
            return with_kept_values(design)
    return design


def _machine_count(surveyed: Survey) -> int:
    return len(surveyed.estate.hosts) + len(surveyed.estate.machines)


def _nothing_certain(name: str, shapes: tuple[DoubtfulShape, ...]) -> errors.InventoryUnreadable:
    message = msg(
        "No shape in {name} is clearly a host or VM. Tick the right ones in the import dialog, or name them with "
        "--as-host and --as-vm. The shapes include {shapes}.",
        name=name,
        shapes=tuple(shape.name for shape in shapes[:_MOST_LISTED]),
    )
    return errors.InventoryUnreadable("inventory-empty", message)


def _picture_only(name: str) -> errors.InventoryUnreadable:
    message = msg(
        "{name} was exported as a picture, without the design's data. Open the project itself, or export its overview "
        "again with “Include the design's data” ticked, or with geocluster draw --with-design.",
        name=name,
    )
    return errors.InventoryUnreadable("inventory-empty", message)


@contextmanager
def _refusing_depth(name: str) -> Iterator[None]:
    try:
        yield
    except RecursionError:
        raise errors.too_deep(name) from None
