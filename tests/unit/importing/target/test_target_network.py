"""A cluster that is sized for an inventory has a network layout only on request."""

from pathlib import Path

import pytest

from designer.assets.samples import INVENTORY
from designer.cli.main import main
from designer.persistence.codec import decode
from designer.planning.generate import generate


@pytest.mark.every_case
@pytest.mark.parametrize(("options", "ports"), [((), 0), (("--network", "separate-storage"), 4)])
def test_import_cables_the_nodes_only_with_a_layout(tmp_path: Path, options: tuple[str, ...], ports: int) -> None:
    inventory, out = tmp_path / "inventory.csv", tmp_path / "out.geocluster"
    inventory.write_bytes(INVENTORY.content)

    main(["import", str(inventory), "--nodes", "2+2", "--storage", "storage-replica", *options, "-o", str(out)])

    (design,) = decode(out.read_bytes(), out.name).designs
    assert {len(node.ports) for node in design.nodes} == {ports}
    assert ("net-replication-b" in design.by_id) is bool(ports)


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "srdf-ce"])
def test_import_on_iscsi_has_switches_and_no_host_adapters(tmp_path: Path, product: str) -> None:
    inventory, out = tmp_path / "inventory.csv", tmp_path / "out.geocluster"
    inventory.write_bytes(INVENTORY.content)

    main(["import", str(inventory), "--nodes", "2+2", "--storage", product, "--san", "iscsi", "-o", str(out)])

    (design,) = decode(out.read_bytes(), out.name).designs
    assert design.uses_iscsi
    assert {node.hbas for node in design.nodes} == {0}
    assert generate(design) == design


@pytest.mark.parametrize(
    ("options", "reason"),
    [(("--nodes", "2+2", "--storage", "vplex-metro"), "Fibre Channel only"), ((), "needs --nodes")],
)
def test_import_refuses_iscsi_where_it_does_not_apply(tmp_path: Path, capsys, options, reason) -> None:
    inventory, out = tmp_path / "inventory.csv", tmp_path / "out.geocluster"
    inventory.write_bytes(INVENTORY.content)

    assert main(["import", str(inventory), *options, "--san", "iscsi", "-o", str(out)]) == 2

    assert reason in capsys.readouterr().err
    assert not out.exists()
