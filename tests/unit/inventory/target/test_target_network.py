"""A cluster that is sized for an inventory has a network layout only on request."""

from pathlib import Path

import pytest

from designer.assets.samples import INVENTORY
from designer.cli.main import main
from designer.persistence.codec import decode


@pytest.mark.parametrize(("options", "ports"), [((), 0), (("--network", "separate-storage"), 4)])
def test_import_cables_the_nodes_only_with_a_layout(tmp_path: Path, options: tuple[str, ...], ports: int) -> None:
    inventory, out = tmp_path / "inventory.csv", tmp_path / "out.geocluster"
    inventory.write_bytes(INVENTORY.content)

    main(["import", str(inventory), "--nodes", "2+2", "--storage", "storage-replica", *options, "-o", str(out)])

    (design,) = decode(out.read_bytes(), out.name).designs
    assert {len(node.ports) for node in design.nodes} == {ports}
    assert ("net-replication-b" in design.by_id) is bool(ports)
