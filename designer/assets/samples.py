"""The sample projects and what each demonstrates."""

from msgspec import Struct

from designer.assets.loader import PROJECT_SUFFIX, resource_bytes, sample_bytes
from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg


class Sample(Struct, frozen=True):
    """One shipped project or other file: its name without suffix, a title for lists, and what it demonstrates.

    ``resource`` is the place among the resources of a file that is no project. ``caption`` is the line below the title
    on the welcome page.
    """

    name: str
    title: Message
    shows: Message
    resource: str = ""
    caption: Message | None = None

    @property
    def is_project(self) -> bool:
        return not self.resource

    @property
    def file_name(self) -> str:
        return f"{self.name}{PROJECT_SUFFIX}" if self.is_project else self.resource.rpartition("/")[2]

    @property
    def content(self) -> bytes:
        return sample_bytes(self.name) if self.is_project else resource_bytes(self.resource)


THREE_VARIANTS = Sample(
    "three-variants",
    msg("Three variants: 1+1, 2+1 or 2+2"),
    msg("Ten VMs at two sites, on Windows Server 2025. 2+1 is the least costly variant that meets every target."),
    caption=msg("Ten VMs on Windows Server 2025"),
)
"""The sample that a newcomer sees first, and that the guided tour shows."""

ARTICLE = Sample(
    "article",
    msg("Hyper-V across two sites: 1+1, 2+2 or 2+1"),
    msg(
        "The three variants considered for a real cluster. 1+1 fails over to the other site, 2+2 costs a fourth "
        "server, and 2+1 is the compromise that relies on Dynamic Memory."
    ),
    caption=msg("SRDF/CE on Windows Server 2008 R2"),
)

SAMPLES: tuple[Sample, ...] = (
    THREE_VARIANTS,
    ARTICLE,
    Sample(
        "active-active",
        msg("Active-active arrays: 2+2, 3+3 or 4+2"),
        msg(
            "120 VMs on four CSVs, on Windows Server 2025 and Pure ActiveCluster. An array failure only pauses I/O; "
            "3+3 and 2+2 fail over automatically after the loss of either site, and 4+2 does not."
        ),
        caption=msg("120 VMs on Pure ActiveCluster"),
    ),
    Sample(
        "stretch-or-replicate",
        msg("Stretch or replicate"),
        msg(
            "The same 120 VMs on a stretched cluster, on two clusters with Hyper-V Replica, and at one site. Hyper-V "
            "Replica is the cheapest way to recover from the loss of a site within four hours."
        ),
        caption=msg("With Hyper-V Replica, or without"),
    ),
    Sample(
        "existing-cluster",
        msg("Improve a cluster that exists"),
        msg(
            "A cluster that has grown over the years is recorded as Today. A variant made from it adds memory, moves "
            "the witness and mirrors a volume, and its bill holds only the additions."
        ),
        caption=msg("A review and a list of changes"),
    ),
    Sample(
        "storage-replica",
        msg("Storage Replica: 2+2"),
        msg(
            "On Windows Server 2025, the servers replicate two CSVs in opposite directions. A VM that migrates to the "
            "other site leaves its CSV behind; moving the CSV reverses replication."
        ),
        caption=msg("Replication in both directions"),
    ),
    Sample(
        "s2d-campus",
        msg("Storage Spaces Direct campus: 1+1 or 2+2"),
        msg(
            "Two racks without arrays, on Windows Server 2025. Both variants survive the loss of a rack, but only 2+2 "
            "with four copies still has mirrored data afterwards."
        ),
        caption=msg("Two racks without arrays"),
    ),
    Sample(
        "quorum",
        msg("Votes and a witness at a third site"),
        msg(
            "Four clusters with a file share at a third site. In 1+1 and 2+2 the share makes failover automatic; in "
            "2+1 it makes things worse, until one primary server gives up its vote."
        ),
        caption=msg("Why a 2+1 needs care"),
    ),
    Sample(
        "rolling-disaster",
        msg("A rolling disaster"),
        msg(
            "Replication stops first and the site fails ten minutes later. The replica is stale by then, so there is "
            "no automatic failover; the same failures at one instant would fail over."
        ),
        caption=msg("First replication, then the site"),
    ),
    Sample(
        "lan-cut",
        msg("A LAN failure and the race for the witness"),
        msg(
            "Only the inter-site LAN fails. With equal votes and a file share witness, both sites race for the "
            "witness; 2+1 with Node Majority keeps quorum at the primary site without a race."
        ),
        caption=msg("Which site keeps quorum"),
    ),
    Sample(
        "small-survivor",
        msg("A small surviving server"),
        msg(
            "The secondary site's only server is small. With static memory, some VMs stay off after the primary site "
            "fails; with Dynamic Memory they all start and run under memory pressure."
        ),
        caption=msg("Static or Dynamic Memory"),
    ),
)
"""In the order in which they are offered."""

INVENTORY = Sample(
    "inventory",
    msg("An inventory to import"),
    msg("A CSV list of 60 invented VMs in two clusters, for the sizing tutorial."),
    resource="inventories/inventory.csv",
    caption=msg("A list of 60 VMs"),
)

PRICE_LIST = Sample(
    "price-list",
    msg("An example price list"),
    msg("A CSV list of invented models and prices, for the sizing tutorial."),
    resource="inventories/price-list.csv",
)

WORD_TEMPLATE = Sample(
    "word-template",
    msg("An example Word template"),
    msg("A cover, a legal page, a header and a footer, from which to make your company's template."),
    resource="templates/word-template.docx",
)

OTHER_SAMPLES = (INVENTORY, PRICE_LIST, WORD_TEMPLATE)
"""The files that are no projects."""


def sample(name: str) -> Sample:
    """The sample of this name; raises ``UnknownElement`` (code ``sample-unknown``) for any other."""
    for candidate in (*SAMPLES, *OTHER_SAMPLES):
        if candidate.name == name:
            return candidate
    raise UnknownElement(
        "sample-unknown",
        msg(
            "There is no sample {name}. The samples are {names}.",
            name=name,
            names=tuple(candidate.name for candidate in (*SAMPLES, *OTHER_SAMPLES)),
        ),
    )
