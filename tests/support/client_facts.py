"""A project in two named buildings, and the edits that state what the client owns."""

from functools import cache

from designer.editing.requirements.commands import SetFact, SetHostNames
from designer.editing.requirements.differences import differences
from designer.editing.revision.regenerate import Regenerate
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.project import Project
from designer.model.site import SiteRole
from tests.support.edits import edited
from tests.support.estates import estate

GIB = 1024
SHAPES = {"stretched": ("activecluster", (3, 3)), "replica": ("hyper-v-replica", (3, 2)), "single": ("none", (3, 0))}
RESIZE = Regenerate(tuple(SHAPES))
LINE = Equipment(kind=EquipmentKind.LINK, rate_mbit=1000)


def server(site=SiteRole.PRIMARY, **sizes) -> Equipment:
    """An older server: 2 × 12 cores and 384 GiB unless ``sizes`` say otherwise."""
    usual = {"cpu_family": "Xeon Gold 6226", "cores_per_socket": 12, "memory_mib": 384 * GIB}
    return Equipment(kind=EquipmentKind.SERVER, site=site, **usual | sizes)


def plain(text) -> str:
    return str(text).replace("\u00a0", " ")


def difference_texts(project: Project) -> list[str]:
    return [plain(difference.text) for difference in differences(project.designs)]


@cache
def unnamed(**options) -> Project:
    """The variants ``stretched`` (3+3), ``replica`` (3+2) and ``single`` (3), each with six VMs."""
    designs = (
        estate(product, nodes, 6, distance_km=30, spread=True, **options).evolve(id=name, label=name)
        for name, (product, nodes) in SHAPES.items()
    )
    return Project(designs=tuple(designs))


@cache
def in_brno() -> Project:
    """Those variants with Brno as the primary site and Vyskov as the secondary."""
    return edited(
        unnamed(),
        SetFact("stretched", "site-name", "Brno", "primary"),
        SetFact("stretched", "site-name", "Vyskov", "secondary"),
        SetHostNames("stretched", SiteRole.PRIMARY, "BRN-HV01"),
        SetHostNames("stretched", SiteRole.SECONDARY, "VYS-HV01"),
    )
