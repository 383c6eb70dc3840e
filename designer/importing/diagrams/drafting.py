"""Build a design from a third-party diagram: the default blueprint with the diagram's names and figures."""

from collections.abc import Mapping
from copy import replace

from designer.base.texts import Message, msg
from designer.importing.composition import compose
from designer.importing.diagrams import vocabulary
from designer.importing.diagrams.diagram import Connection, DiagramShape, title_of
from designer.importing.diagrams.extraction import Survey
from designer.importing.diagrams.kinds import ShapeKind
from designer.importing.draft import Draft, ImportOptions, Line
from designer.importing.inventory import ClusterFacts, Subject
from designer.importing.names import sanitize_name
from designer.importing.placement import place
from designer.model.array import MIRRORVIEW_FAMILIES, SRDF_FAMILIES, Array, ReplicationLicence, ReplicationMode
from designer.model.array_names import family_of_array
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.policy import EnablerProduct
from designer.model.set_values import as_set
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import ARRAY_P, ARRAY_S, LAN, REPLICATION, WitnessPlace

_HALVES = (SiteRole.PRIMARY, SiteRole.SECONDARY)
_ARRAYS = {SiteRole.PRIMARY: ARRAY_P, SiteRole.SECONDARY: ARRAY_S}
_SHARES = {SiteRole.PRIMARY: WitnessPlace.PRIMARY, SiteRole.SECONDARY: WitnessPlace.SECONDARY}
_ENABLER_FAMILIES = SRDF_FAMILIES | MIRRORVIEW_FAMILIES
_REPLICATION_WORDS = frozenset({"replication", "replikace", "mirror", "srdf", "san", "fc", "mirrorview"})
_MAX_NAME = 120


def draft_of(found: Survey, wishes: ImportOptions, name: str) -> Draft:
    """Build the draft, with the outcome of every shape and connector. Raises ``InventoryUnreadable``."""
    return _Drafting(found, wishes).draft(wishes, name)


class _Drafting:
    def __init__(self, surveyed: Survey, options: ImportOptions) -> None:
        self._surveyed = surveyed
        self._shows_names = not options.pseudonyms
        roles = place(surveyed.estate.hosts, options).roles
        self._role_of = {shape_id: roles[host] for shape_id, host in surveyed.hosts.items()}
        at_place = {surveyed.places.get(shape_id): role for shape_id, role in self._role_of.items()}
        for shape_id, title in surveyed.places.items():
            self._role_of.setdefault(shape_id, at_place.get(title))

    def draft(self, options: ImportOptions, name: str) -> Draft:
        witness = next((shape_id for shape_id, kind in self._surveyed.kinds.items() if kind is ShapeKind.WITNESS), None)
        cluster = ClusterFacts(
            witness=None if witness is None else self._witness(witness),
            replication_modes=self._replication_modes(),
            has_unnamed_storage=not self._has_enabler_arrays(),
        )
        questions = self._surveyed.estate.assumptions if self._shows_names else ()  # they quote the drawing
        draft = compose(replace(self._surveyed.estate, cluster=cluster, assumptions=questions), options, name)
        design, lines = self._with_arrays(draft.design)
        labelled = set()
        for line in self._surveyed.diagram.connections:
            link_id, reason = self._match_link(line, design)
            if link_id is not None and link_id not in labelled and line.label.strip():
                labelled.add(link_id)
                design = self._with_link(design, link_id, line)
            if link_id is not None or reason is not None:
                lines.append(Line(Subject.LINK, self._title(line), link_id, reason=reason))
        return replace(draft, design=design, lines=(*draft.lines, *lines))

    def _witness(self, shape_id: str) -> WitnessPlace:
        """Infer the witness type from its label; the default is a file share at the shape's site."""
        words = vocabulary.words_of(
            next(shape.label for shape in self._surveyed.diagram.shapes if shape.id == shape_id)
        )
        if words & {"cloud", "azure"}:
            return WitnessPlace.CLOUD
        if words & {"disk", "disc", "lun"}:
            return WitnessPlace.DISK
        return _SHARES.get(self._role_of.get(shape_id) or SiteRole.THIRD, WitnessPlace.THIRD)

    def _has_enabler_arrays(self) -> bool:
        """Whether the arrays that the drawing names replicate with SRDF or MirrorView, which tells the product."""
        kinds = self._surveyed.kinds
        arrays = (shape for shape in self._surveyed.diagram.shapes if kinds.get(shape.id) is ShapeKind.ARRAY)
        families = {family_of_array(shape.label) for shape in arrays} - {None}
        return bool(families) and families <= _ENABLER_FAMILIES

    def _replication_modes(self) -> frozenset[ReplicationMode]:
        labels = [line.label for line in self._surveyed.diagram.connections if self._is_replication(line)]
        return vocabulary.replication_modes_of("\n".join(labels))

    def _is_replication(self, line: Connection) -> bool:
        joins_arrays = all(self._surveyed.kinds.get(end or "") is ShapeKind.ARRAY for end in (line.source, line.target))
        return joins_arrays or not _REPLICATION_WORDS.isdisjoint(vocabulary.words_of(line.label))

    def _with_arrays(self, design: Design) -> tuple[Design, list[Line]]:
        """Apply the drawn arrays; without a known site, the first one is the primary."""
        lines: list[Line] = []
        free, drawn = dict(_ARRAYS), {}
        for shape in self._surveyed.diagram.shapes:
            if self._surveyed.kinds.get(shape.id) is ShapeKind.ARRAY:
                role = self._role_of.get(shape.id) or next(iter(free), SiteRole.THIRD)
                self._role_of[shape.id] = role
                array_id = free.pop(role, None)
                if array_id is not None:
                    drawn[array_id] = shape
                reason = None if array_id else msg("a new design has only one array per site")
                lines.append(Line(Subject.ARRAY, title_of(shape), array_id, role, reason))
        arrays = tuple(self._array(array, drawn) for array in design.arrays)
        cluster = design.cluster
        has_enabler = cluster.enabler.product is not EnablerProduct.NONE
        if has_enabler and all(array.family in MIRRORVIEW_FAMILIES for array in arrays):
            enabler = cluster.enabler.evolve(product=EnablerProduct.MIRRORVIEW_CE, version="4.2")
            cluster = cluster.evolve(enabler=enabler)
        return design.evolve(arrays=arrays, cluster=cluster), lines

    def _array(self, array: Array, drawn: Mapping[str, DiagramShape]) -> Array:
        """Configure an array from its shape. One without a named family copies the other's, as both must match."""
        shape = drawn.get(array.id)
        for source in filter(None, (shape, *drawn.values())):
            if (family := family_of_array(source.label)) is not None:
                array = array.evolve(family=family, model=vocabulary.model_of(source.label))
                break
        if array.family in MIRRORVIEW_FAMILIES:  # the default arrays have the licence of SRDF
            is_async = ReplicationLicence.SRDF_A in array.licences
            licence = ReplicationLicence.MIRRORVIEW_A if is_async else ReplicationLicence.MIRRORVIEW_S
            array = array.evolve(licences=(licence,))
        if shape is not None and self._shows_names and shape.label.strip():
            return array.evolve(name=sanitize_name(title_of(shape), _MAX_NAME))
        return array

    def _match_link(self, line: Connection, design: Design) -> tuple[str | None, Message | None]:
        """Match a connector to a link of the design, with a remark or skip reason; neither within a site."""
        ends = [end for end in (line.source, line.target) if end in self._surveyed.kinds]
        if len(ends) < 2:
            return None, msg("one end is not attached to an imported element")
        kinds = [self._surveyed.kinds[end] for end in ends]
        roles = {self._role_of.get(end) for end in ends}
        guess = msg("a loose end was attached to the nearest shape") if line.is_guessed else None
        if ShapeKind.WITNESS in kinds:
            path = next((path.id for path in design.witness_paths if self._role_at(path.site, design) in roles), None)
            return path, guess if path else msg("no separate witness path is needed there")
        if not roles >= set(_HALVES):
            return None, None
        return REPLICATION if self._is_replication(line) else LAN, guess

    def _title(self, line: Connection) -> str:
        """Return the connector's label, or else the names of its ends."""
        ends = [title_of(shape) for shape in self._surveyed.diagram.shapes if shape.id in {line.source, line.target}]
        return title_of(line) if line.label.strip() or not ends else " – ".join(ends)

    @staticmethod
    def _role_at(site_id: str, design: Design) -> SiteRole:
        return design.site(site_id).role

    def _with_link(self, design: Design, link_id: str, line: Connection) -> Design:
        """Apply the name, latency and bandwidth in the connector's label to the link."""
        changes: dict[str, object] = {}
        name = sanitize_name(vocabulary.without_figures(line.label), _MAX_NAME)
        if name and self._shows_names:
            changes["name"] = name
        if (delay := vocabulary.delay_of(line.label)) is not None:
            changes["rtt_us"] = delay
        rate = vocabulary.rate_of(line.label)
        link = design.by_id[link_id]
        if isinstance(link, ReplicationLink | NetworkLink):
            link = link if delay is None else as_set(link, ValueKind.LATENCY)
            link = as_set(link.evolve(rate_mbit=rate), ValueKind.BANDWIDTH) if rate else link
        for field in ("replication_links", "network_links", "witness_paths"):
            links = tuple(link.evolve(**changes) if old.id == link_id else old for old in getattr(design, field))
            design = design.evolve(**{field: links})
        return design
