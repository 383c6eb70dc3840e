"""A link between the sites that is deleted and drawn again gives the design that it was."""

import pytest

from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import RemoveElements
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVE_ACTIVE, ACTIVECLUSTER
from designer.model.storage.product import HostPaths
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import LAN, REPLICATION
from designer.planning.storage_choice import StorageChoice
from tests.support.client_facts import edited
from tests.support.routes import between_sites

ISCSI = {"san": SanProtocol.ISCSI}
LOCAL_PATHS = {**ISCSI, "storage": StorageChoice(ACTIVE_ACTIVE, paths=HostPaths.LOCAL)}


def wiring(design):
    routes = [link.evolve(networks=tuple(sorted(link.networks))).model_dump() for link in design.network_links]
    replication = [link.model_dump() for link in design.replication_links]
    stretched = {network.id: network.stretched for network in design.networks}
    return routes, replication, set(design.san_links), stretched


@pytest.mark.parametrize("link_id", [LAN, REPLICATION])
@pytest.mark.parametrize(
    ("product", "options"),
    [
        ("active-active", ISCSI),
        ("active-active", LOCAL_PATHS),
        ("activecluster", {}),
        ("storage-replica", ISCSI),
        ("s2d-stretch", {}),
    ],
)
def test_a_redrawn_link_is_wired_as_before(product, options, link_id):
    design = between_sites(product, **options)
    link = design.by_id[link_id]
    project = Project(designs=(design, design.evolve(id="other", label="Other")))

    project = edited(project, RemoveElements(design.id, (link_id,)), Connect(design.id, link.a, link.b))

    assert wiring(project.design(design.id)) == wiring(design)


@pytest.mark.parametrize("sibling_paths", [None, *HostPaths])
@pytest.mark.parametrize(("paths", "arrays_per_node"), [(HostPaths.LOCAL, 1), (HostPaths.UNIFORM, 2)])
def test_a_variant_gets_its_own_host_paths_back_also_after_saving(paths, arrays_per_node, sibling_paths):
    def on(host_paths):
        return between_sites("activecluster", storage=StorageChoice(ACTIVECLUSTER, paths=host_paths))

    design = on(paths)
    siblings = [on(sibling_paths).evolve(id="other", label="Other")] if sibling_paths else []
    link = design.by_id[REPLICATION]
    project = edited(Project(designs=(design, *siblings)), RemoveElements(design.id, (link.id,)))

    project = edited(decode(encode(project), name="saved"), Connect(design.id, link.a, link.b))

    assert len(project.design(design.id).san_links) == len(design.nodes) * arrays_per_node
