"""Import options and the import preview: a proposed design and the outcome of every inventory entry."""

from typing import Protocol

from msgspec import Struct

from designer.base.texts import Message
from designer.importing.appliances import is_vmware_appliance
from designer.importing.inventory import Machine, Origin, Subject
from designer.importing.questions import Question
from designer.importing.reimport import NOTHING, Known
from designer.importing.target_options import Sized, Target
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.era import Era
from designer.model.project_data.considered import ConsideredOption
from designer.model.project_data.estate import EstateSummary, LeftOutReason
from designer.model.site import SiteRole
from designer.model.storage.product import StorageProduct

ASSUMED_ERA = Era.W2022
"""The Windows version assumed if the source does not give one."""


class ImportOptions(Struct, frozen=True):
    """The user's import options.

    ``primary`` and ``secondary`` are patterns (``esx-b*``) for the name, site, cluster or datacenter of hosts.
    ``places`` assigns single hosts to a site (None excludes them) and overrides the patterns. ``known`` holds the ids
    that hosts and VMs already have in the project. ``guests`` are patterns for servers to import as VMs where the
    inventory does not distinguish them. ``switched_off`` includes powered-off VMs, and ``with_appliances`` VMware's
    own appliances. ``pseudonyms`` replaces all names with numbered ones. ``wording`` supplies default names.

    ``clusters`` names the clusters to take (all by default) and ``excluded`` the VMs to leave out, exactly or by
    pattern. With a ``target``, the VMs go onto new nodes at the inventory's own sites. If designs with
    the target's nodes are ``built`` already, the draft names and describes those.

    In a drawing, ``hosts`` and ``guests`` are the shapes to take as hosts and as VMs, by key or by pattern.
    """

    primary: tuple[str, ...] = ()
    secondary: tuple[str, ...] = ()
    places: tuple[tuple[str, SiteRole | None], ...] = ()
    known: Known = NOTHING
    guests: tuple[str, ...] = ()
    switched_off: bool = False
    pseudonyms: bool = False
    wording: DefaultNames = ENGLISH_NAMES
    clusters: tuple[str, ...] = ()
    excluded: tuple[str, ...] = ()
    target: Target | None = None
    hosts: tuple[str, ...] = ()
    built: tuple[Design, ...] = ()
    with_appliances: bool = False
    storage: StorageProduct | None = None
    """The storage of hosts that are taken as they are; None if nobody has named it."""

    def why_left_out(self, machine: Machine) -> LeftOutReason | None:
        """Return why a VM that is taken only on request is left out, or None. One that the project has stays."""
        if machine.listed_at is not None:
            return None
        if not self.with_appliances and is_vmware_appliance(machine):
            return LeftOutReason.APPLIANCE
        if not self.switched_off and machine.is_powered_off:
            return LeftOutReason.POWERED_OFF
        return None


class DoubtfulShape(Struct, frozen=True):
    """A shape that is only taken on request: as ``subject``, unless the user says otherwise. ``place`` is its box."""

    key: str
    name: str
    subject: Subject
    place: str = ""


class Line(Struct, frozen=True):
    """The outcome of one inventory entry: imported as ``element_id``, or skipped for a ``reason``.

    ``site`` is the role of its target site. On an imported entry, ``reason`` is a remark. ``place`` is its location in
    the inventory, or else its hardware. ``may_be_vm`` marks a server that could be a host or a VM.
    """

    subject: Subject
    name: str
    element_id: str | None = None
    site: SiteRole | None = None
    reason: Message | None = None
    place: str = ""
    may_be_vm: bool = False


class Draft(Struct, frozen=True):
    """The proposed design, the inventory entries in source order, and the assumptions made.

    A sized import may have ``others``, further variants with the same VMs; ``sizes`` describes them all.
    ``warnings`` word the open ``questions``, and then all else that puts the result in doubt.
    """

    origin: Origin
    design: Design
    lines: tuple[Line, ...]
    assumptions: tuple[Message, ...] = ()
    others: tuple[Design, ...] = ()
    estate: EstateSummary | None = None
    sizes: tuple[Sized, ...] = ()
    warnings: tuple[Message, ...] = ()
    questions: tuple[Question, ...] = ()
    shortfalls: tuple[Message, ...] = ()
    """Why proposed variants miss their targets."""
    also_considered: tuple[ConsideredOption, ...] = ()
    advice: tuple[Message, ...] = ()
    """A heading, and the variants that the architect may prefer to the best proposal."""
    sizing_sentences: tuple[Message, ...] = ()
    """Those of the ``assumptions`` that say what the variants are sized for."""

    @property
    def stored_assumptions(self) -> tuple[Message, ...]:
        """The assumptions for the register. The document words the sizing itself, from the facts as they are then."""
        return tuple(assumption for assumption in self.assumptions if assumption not in self.sizing_sentences)

    @property
    def designs(self) -> tuple[Design, ...]:
        return (self.design, *self.others)

    @property
    def taken(self) -> tuple[Line, ...]:
        """The imported entries."""
        return tuple(line for line in self.lines if line.element_id is not None)

    @property
    def skipped(self) -> tuple[Line, ...]:
        """The entries that were not imported."""
        return tuple(line for line in self.lines if line.element_id is None)


class Reading(Protocol):
    """A parsed file, before the import options are applied."""

    def drafted(self, wishes: ImportOptions) -> Draft:
        """Build the draft design. Raises ``InventoryUnreadable`` if that is impossible."""
