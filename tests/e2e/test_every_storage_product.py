"""Every choice of product goes through every command, and no output speaks another product's words."""

import json
import re
import zlib
from base64 import b64decode
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from designer.analysis.sources import SOURCES
from designer.cli.main import main
from designer.model.storage.catalogue import CHOICES, OFFERED, ON_POOLS
from designer.model.storage.product import StorageProduct, Switching
from tests.support.plain_texts import pdf_pages

pytestmark = pytest.mark.every_case

Run = Callable[..., str]
STRETCHED = {product.id for product in OFFERED}
POOLED = {product.id for product in ON_POOLS if product.array is None}
ALL = (*CHOICES, *(product for product in ON_POOLS if product.id in POOLED))
TWO_SITES = {product.id for product in ALL if not product.is_for_one_site}
TYPED_NAME = "Acme Vault"
OWN_WORDS = {
    r"SRDF|symrdf": {"srdf-ce", "srdf-metro"},
    r"MirrorView|naviseccli": {"mirrorview-ce"},
    r"\bR[12]\b(?<!20\d\d.R2)": {"srdf-ce", "mirrorview-ce", "srdf-metro"},
    r"Cluster Enabler|changes sides|\bswap": {"srdf-ce", "mirrorview-ce"},
    r"Storage Replica\b|SRPartnership": {"storage-replica", "s2d-stretch"},
    r"Storage Spaces Direct|\bS2D\b": {"s2d-campus", "s2d-stretch", *POOLED},
    r"\b[Rr]acks?\b(?!, cabling)": {"s2d-campus"},
    r"ActiveCluster|purepod": {"activecluster"},
    r"Peer Persistence|rcopy": {"peer-persistence"},
    r"[Ss]nap[Mm]irror": {"snapmirror-active-sync"},
    r"PowerStore": {"powerstore-metro"},
    r"VPLEX": {"vplex-metro"},
    r"\b[Mm]ediator": {product.id for product in OFFERED if product.arbitration},
    r"\b[Aa]rrays?\b": {product.id for product in CHOICES if product.array},
    r"Hyper-V Replica|[Bb]roker|VMReplication|VMFailover": {"hyper-v-replica", "hyper-v-replica-s2d"},
    r"[Mm]irror": STRETCHED | POOLED,
    r"[Ss]tretch(ed)? cluster|\b[Ss]ynchronous|[Pp]referred ?[Ss]ite|CrossSite": STRETCHED,
    r"[Rr]eplica|([Ss]econd|[Ss]econdary|other|[Ss]tandby|[Ee]ach|either) site": TWO_SITES,
    r"([Bb]oth|two|between( the)?) sites|([Ii]nter|[Cc]ross)-site": TWO_SITES,
}
"""Words, and the products whose outputs may contain them."""


def foreign_words(product: StorageProduct, text: str) -> list[str]:
    """Return each use of another product's word, with its context. The title of a cited source may have any."""
    text = " ".join(text.split())
    for source in SOURCES.values():
        text = text.replace(source.title, "")
    patterns = (pattern for pattern, owners in OWN_WORDS.items() if product.id not in owners)
    found = (match for pattern in patterns for match in re.finditer(pattern, text))
    return list(dict.fromkeys(text[max(0, match.start() - 50) : match.end() + 40] for match in found))


def smallest(product: StorageProduct) -> str:
    """Return the fewest nodes that form a cluster at each of the product's sites."""
    return (
        "2+0" if product.is_for_one_site else "2+2" if product.replicates_vms or product.id == "s2d-stretch" else "1+1"
    )


def named_in(product: StorageProduct) -> str:
    """Return what an output must name: the product, or the array of a single site."""
    if product.plain_id == "other-replication":
        return TYPED_NAME
    return "Array P" if product.id == "none" else product.label


def named_for_the_client(product: StorageProduct) -> str:
    """Return what a document or runbook must name. The generic product has no name that a client would know."""
    return "active-active replication" if product.id == "active-active" else named_in(product)


def strings_in(data: Any) -> Iterator[str]:
    if isinstance(data, str):
        yield data
    elif isinstance(data, list | dict):
        for item in data.values() if isinstance(data, dict) else data:
            yield from strings_in(item)


def pdf_text(path: Path) -> str:
    return " ".join(" ".join(pdf_pages(path)).split())


@pytest.fixture(scope="module", params=ALL, ids=lambda product: product.id)
def product(request: pytest.FixtureRequest) -> StorageProduct:
    return request.param


@pytest.fixture(scope="module")
def project(product: StorageProduct, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("product") / "design.geocluster"
    era = "2012r2" if product.switching is Switching.ENABLER else "2025"
    witness = "third" if product in OFFERED or product.pooled_sites else "disk"
    options = (
        f"--nodes {smallest(product)} --vms 2 --era {era} --witness {witness} --storage {product.plain_id}".split()
    )
    options += ["--site-storage", "s2d"] if product.pooled_sites else []
    options += ["--product-name", TYPED_NAME] if named_in(product) == TYPED_NAME else []
    assert main(["new", str(path), *options]) == 0
    return path


@pytest.fixture
def run(product: StorageProduct, project: Path, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command on the project; return what it printed, after checking its exit code and its words."""

    def run(command: str, *options: object, code: int = 0) -> str:
        capsys.readouterr()
        returned = main([command, str(project), *map(str, options)])
        printed = capsys.readouterr()
        assert returned == code, printed.out + printed.err
        if "--json" not in options:
            assert not (found := foreign_words(product, printed.out + printed.err)), "\n".join(found)
        return printed.out

    return run


def result(run: Run, command: str, *options: object, code: int = 0) -> Any:
    """Check the command's text, and return its JSON."""
    run(command, *options, code=code)
    return json.loads(run(command, *options, "--json", code=code))


def test_a_new_design_has_no_errors(run: Run) -> None:
    assert not [finding for finding in result(run, "check")["findings"] if finding["severity"] == "error"]
    run("check", "--figures")


def test_the_failure_matrix_has_the_loss_of_each_site(product: StorageProduct, run: Run) -> None:
    events = {event["id"]: event for event in result(run, "failures")["events"]}
    lost = events["site:site-p"]

    if product.is_for_one_site:
        assert (lost["outcome"], lost["rpo_s"], "site:site-s" in events) == ("O", None, False)
        return
    assert (events["site:site-s"]["outcome"], events["site:site-s"]["rpo_s"]) == ("N", 0)
    if product.replicates_vms:
        assert (lost["outcome"], lost["data_loss"]) == ("M-T", "interval")
        assert 300 <= lost["rpo_s"] < 600
        assert (events["link:link-lan"]["outcome"], events["link:link-lan"]["unprotected"]) == ("N", True)
    else:
        assert (lost["outcome"] in {"L", "T"}, lost["rpo_s"]) == (True, 0)


def test_a_vm_migrates_within_its_cluster_only(product: StorageProduct, run: Run) -> None:
    target = "s1" if product in OFFERED else "p2"

    assert result(run, "simulate", "--migrate", "vm-01", "--to", target)["outcome"] == "completed"
    if product.replicates_vms:
        assert result(run, "simulate", "--migrate", "vm-01", "--to", "s1", code=1)["outcome"] == "refused"
        assert result(run, "simulate", "--planned-failover")["outcome"] == "completed"


def test_only_a_stretched_cluster_recovers_from_a_site_loss_automatically(product: StorageProduct, run: Run) -> None:
    outcome = result(run, "simulate", "--fail", "site:site-p@10", code=int(product not in OFFERED))["outcome"]

    assert outcome == ("recovered" if product in OFFERED else "stopped")


def test_the_availability_is_estimated(run: Run) -> None:
    assert re.search(r"99\.\d+\s%", run("availability"))


def test_the_design_is_compared(product: StorageProduct, run: Run) -> None:
    assert ("2+0 single-site" if product.is_for_one_site else smallest(product)) in run("compare")
    run("compare", "--full")


def test_only_a_cluster_enabler_is_configured(
    product: StorageProduct, project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    out = tmp_path / "configured.geocluster"
    code = main(["configure", str(project), "-o", str(out)])
    printed = capsys.readouterr()

    assert (code, out.exists()) == (0, True), printed.out + printed.err
    assert ("needs no Cluster Enabler" in printed.out + printed.err) == (product.switching is not Switching.ENABLER)
    assert ("a single site" if product.is_for_one_site else named_in(product)) in " ".join(
        (printed.out + printed.err).split()
    )


def test_the_drawing_has_the_products_own_words(product: StorageProduct, run: Run, tmp_path: Path) -> None:
    run("draw", "-o", tmp_path / "drawing.pdf")
    text = pdf_text(tmp_path / "drawing.pdf")

    assert "P1" in text
    assert not (found := foreign_words(product, text)), "\n".join(found)


@pytest.mark.parametrize("ending", ["md", "ps1"])
def test_the_runbook_names_the_product(product: StorageProduct, run: Run, tmp_path: Path, ending: str) -> None:
    run("runbook", "-o", tmp_path / f"runbook.{ending}")
    text = (tmp_path / f"runbook.{ending}").read_text("utf-8-sig")

    assert named_for_the_client(product) in text
    assert product.is_for_one_site or re.search(r"\bS1\b", text)
    assert not (found := foreign_words(product, text)), "\n".join(found)


@pytest.mark.release
def test_no_single_fault_violates_an_invariant(run: Run) -> None:
    assert not json.loads(run("explore", "--faults", 1, "--executor", "none", "--json"))["violations"]


def test_the_shapes_of_a_stretched_cluster_are_swept(
    product: StorageProduct, project: Path, run: Run, capsys: pytest.CaptureFixture[str]
) -> None:
    if product in OFFERED:
        assert smallest(product) in run("sweep", "--max", smallest(product), "--executor", "none")
    else:
        assert main(["sweep", str(project), "--max", "2+2", "--executor", "none"]) == 2
        assert "Only stretched clusters" in capsys.readouterr().err


def test_a_site_loss_is_animated(product: StorageProduct, run: Run, tmp_path: Path) -> None:
    run("animate", "--fail", "site:site-p@10", "-o", tmp_path / "film.html")
    packed = max(re.findall(r"(?<=[\"'>])eJ[\w+/=]+", (tmp_path / "film.html").read_text("utf-8")), key=len)
    text = " ".join(strings_in(json.loads(zlib.decompress(b64decode(packed)))))

    assert "VM-01" in text
    assert not (found := foreign_words(product, text)), "\n".join(found)


@pytest.mark.parametrize("profile", ["hld", "lld", "as-built"])
def test_the_document_names_the_product(product: StorageProduct, run: Run, tmp_path: Path, profile: str) -> None:
    run("report", "--profile", profile, "-o", tmp_path / "design.pdf")
    text = pdf_text(tmp_path / "design.pdf")

    assert named_for_the_client(product) in text
    assert product.is_for_one_site or re.search(r"\bS1\b", text)
    assert not (found := foreign_words(product, text)), "\n".join(found)
