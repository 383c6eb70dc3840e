"""One export: the files of the separate commands, from one assessment, all or nothing."""

import errno
import os
import shutil
from concurrent.futures import CancelledError, ProcessPoolExecutor
from copy import replace
from multiprocessing import get_context
from pathlib import Path
from unittest.mock import Mock

import pytest

from designer.base.errors import DesignerError
from designer.costs.parts import parts_of
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.revise import revise
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.model.switch import NetworkLayout
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report import document, subject
from designer.report.chapter import Chapter
from designer.report.handover.checklist import CheckPlace, checklist, open_point_items
from designer.report.handover.export import export_handover
from designer.report.handover.issued_files import EXPORTED_NAMES
from designer.report.handover.order import Deliverable, HandoverOrder, offered_formats
from designer.report.office.powerpoint import film
from designer.report.office.word.stored_styles import stored_styles
from designer.runbook import assemble
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.client_facts import RESIZE, edited, unnamed
from tests.support.commands import in_process
from tests.support.designs import changed_all
from tests.support.evidence import subject_of
from tests.support.prices import enter
from tests.support.shipped import sample_project
from tests.support.switched import switched
from tests.support.word_files import TemplateBuilder, p, section

SEPARATE = (
    *(("report", "--profile", name, "-o", f"{name}.{kind}") for name in ("hld", "lld") for kind in ("pdf", "docx")),
    ("report", "-o", "tables.xlsx"),
    ("runbook", "-o", "runbook.md"),
    ("runbook", "-o", "runbook.ps1"),
    ("draw", "-o", "overview.svg"),
)
"""The commands that write the same files as ``export``."""
PROJECT = Project(designs=tuple(build(Blueprint(*shape, vms=2)) for shape in ((1, 1), (2, 1))))
"""Without a witness, only 2+1 keeps quorum when a node fails."""
RUNBOOK = {Deliverable.RUNBOOK: ("md", "ps1")}


def sound(vms: int = 2) -> Design:
    return built(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=vms))


def held(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() if path.is_file() else b"" for path in folder.rglob("*")}


def places(project: Project, design_id: str | None = None) -> set[CheckPlace]:
    return {item.place for item in checklist(subject_of(project, design_id))}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shared", "own", "design"),
    [((), ("--issue", "1.0"), "two-plus-one"), (("--design", "one-plus-one", "--language", "cs"), (), "one-plus-one")],
)
def test_the_files_equal_those_of_the_separate_commands(tmp_path, shared, own, design):
    file, apart = tmp_path / "p.geocluster", tmp_path / "apart"
    save(PROJECT, file)
    apart.mkdir()
    done = in_process("export", file, "-o", tmp_path / "all", "--reproducible", *shared, *own)
    for command, *options in SEPARATE:
        extra = {"report": ("--reproducible",), "draw": () if shared else ("--design", design)}.get(command, ())
        assert in_process(command, file, *options, *shared, *extra, cwd=apart).returncode == 0

    assert (done.returncode, done.stdout) == (0, b"")
    assert ("Otevřený bod: " if shared else "Version 1.0 is recorded") in done.stderr.decode()
    assert {name for name, _ in held(tmp_path / "all").items() ^ held(apart).items()} == set()


@pytest.mark.slow
def test_each_variant_is_assessed_and_each_document_and_the_runbook_assembled_once(tmp_path, monkeypatch):
    spies, shares = [], []
    for module, name in (
        (subject, "assess"),
        (document, "evidence_for"),
        (document, "assemble_chapters"),
        (assemble, "procedures_of"),
    ):
        spies.append(Mock(wraps=getattr(module, name)))
        monkeypatch.setattr(module, name, spies[-1])
    monkeypatch.setattr(film, "_MOST_FRAMES", 1)  # the slides' films get one frame a beat
    ticks = {item: set(offered_formats(item)) - {"gif", "mp4"} for item in Deliverable}
    export_handover(PROJECT, HandoverOrder(tmp_path / "out", ticks, version="1.0"), shares.append)

    assert [spy.call_count for spy in spies] == [2, 1, 2, 1]
    assert shares == sorted(shares)
    assert shares[-1] == 1
    assert {"network.png", "storage.svg", "overview.drawio", "failover.html", "variants.html"} < held(tmp_path).keys()
    assert held(tmp_path)["slides.pptx"].startswith(b"PK")
    assert held(tmp_path / "out").keys() <= set(EXPORTED_NAMES)


def test_mp4_needs_ffmpeg(monkeypatch):
    monkeypatch.setattr(shutil, "which", lambda _name: None)
    assert list(offered_formats(Deliverable.ANIMATIONS)) == ["html", "gif"]


@pytest.mark.every_case
def test_a_pdf_is_said_to_lack_the_pages_of_the_word_template(tmp_path):
    template = TemplateBuilder().saved(p("Our cover"), p("{{content}}"), section())
    order = HandoverOrder(tmp_path, {Deliverable.HLD: ("pdf",)}, word_template=template, without=frozenset(Chapter))
    (warning,) = export_handover(project_of(sound()), order).warnings
    assert "The PDF does not have the cover" in str(warning)


def test_a_film_without_vms_is_left_out_with_a_warning(tmp_path):
    order = HandoverOrder(tmp_path, {Deliverable.ANIMATIONS: ("html",)})
    handover = export_handover(project_of(sound(vms=0)), order)
    assert (handover.files, len(handover.warnings)) == ((), 1)


@pytest.mark.every_case
@pytest.mark.parametrize("at", [0.5, 1.0])
def test_a_cancel_leaves_nothing(tmp_path, at):
    def progress(share):
        if share >= at:
            raise CancelledError

    with pytest.raises(CancelledError):
        export_handover(project_of(sound()), HandoverOrder(tmp_path / "out", RUNBOOK), progress)
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
def test_a_worker_process_saves_a_version_with_its_files_and_only_once(tmp_path):
    file, order = tmp_path / "p.geocluster", HandoverOrder(tmp_path / "out", RUNBOOK, version="1.0")
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        handover = pool.submit(export_handover, project_of(sound()), order, project_file=file).result()
    assert handover.command.apply(project_of(sound())) == load(file)
    before = held(tmp_path)
    with pytest.raises(DesignerError, match=r"1\.0"):
        export_handover(load(file), replace(order, language="cs"), project_file=file)
    assert held(tmp_path) == before


@pytest.mark.every_case
def test_a_project_that_cannot_be_saved_takes_the_files_back(tmp_path, monkeypatch):
    file, real = tmp_path / "p.geocluster", os.replace
    save(project_of(sound()), file)
    (tmp_path / "runbook.md").write_bytes(b"earlier")
    before = held(tmp_path)

    def locked(old, new):
        if Path(new).name == file.name:
            raise OSError(errno.EACCES, "in use")
        real(old, new)

    monkeypatch.setattr(os, "replace", locked)
    with pytest.raises(DesignerError, match=r"p\.geocluster is open in another program"):
        export_handover(project_of(sound()), HandoverOrder(tmp_path, RUNBOOK, version="1.0"), project_file=file)
    assert held(tmp_path) == before


def test_the_project_is_never_overwritten_by_a_document(tmp_path):
    with pytest.raises(DesignerError, match="is the input file"):
        export_handover(project_of(sound()), HandoverOrder(tmp_path, RUNBOOK), project_file=tmp_path / "runbook.md")


@pytest.mark.every_case
def test_an_error_is_an_open_point_and_a_missing_reason_is_on_the_checklist():
    assert places(project_of(sound())) == set()
    overruled = PROJECT.evolve(recommended="one-plus-one")
    assert places(overruled) == {CheckPlace.REASON}
    points = open_point_items(subject_of(overruled))
    assert CheckPlace.PROBLEMS in {point.place for point in points}


@pytest.mark.every_case
def test_a_difference_is_open_only_where_both_variants_are_printed():
    project = project_of(sound(), sound(vms=3).evolve(id="other", label="Other"))
    assert (places(project), places(project, "other")) == ({CheckPlace.REQUIREMENTS}, set())


@pytest.mark.every_case
def test_a_part_whose_price_was_typed_for_another_size_is_open():
    quoted = enter(project_of(changed_all(sound(), "nodes", sockets=2, cores_per_socket=12)), "server", 9000.0)
    resized = quoted.with_design(changed_all(quoted.designs[0], "nodes", sockets=4))

    items = checklist(subject_of(resized))

    assert CheckPlace.PRICES not in places(quoted.evolve(document=quoted.document.evolve(indicative_budget=True)))
    missing, lost = (item for item in items if item.place is CheckPlace.PRICES)
    assert missing.offers_budget
    assert str(lost.text).startswith(
        "The bill of materials has no price for the following item, because your price was for a different"
    )

    of_template = tuple(item.evolve(is_from_template=True) for item in resized.prices.items)
    next_client = resized.evolve(prices=resized.prices.evolve(items=of_template))
    assert lost not in checklist(subject_of(next_client))


def test_the_history_of_another_customer_is_open(tmp_path):
    project = project_of(sound()).evolve(document=PROJECT.document.evolve(customer="Northwind"))
    issued = export_handover(project, HandoverOrder(tmp_path, {}, version="1.0")).command.apply(project)
    assert places(issued) == set()
    assert places(issued.evolve(document=issued.document.evolve(customer="Fabrikam"))) == {CheckPlace.VERSIONS}


@pytest.mark.every_case
def test_outdated_sizes_are_on_the_checklist():
    def texts(project):
        return [str(item.text) for item in checklist(subject_of(project, "stretched"))]

    outdated = "The automatic values of “stretched” are out of date."
    project = unnamed(network=NetworkLayout.CONVERGED)
    limited = revise(project, SetFact("stretched", "max-link", 1000), follows=False).project

    assert texts(limited)[0] == outdated
    assert outdated not in texts(edited(limited, RESIZE))


@pytest.mark.every_case
def test_two_equal_routes_whose_price_is_lost_are_one_open_item():
    design = switched()
    route = next(part for part in parts_of(design) if "link-lan" in part.subjects)
    quoted = enter(project_of(design), route.kind, 0.0, 9000.0)
    slower = quoted.with_design(changed_all(design, "network_links", rate_mbit=2000))

    items = checklist(subject_of(slower))

    assert sum("Inter-site network link" in str(item.text) for item in items) == 1


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("has_word_template", "author", "count"), [(True, "", 1), (True, "Architect", 0), (False, "", 0)]
)
def test_an_empty_author_is_an_open_item_with_a_word_template(has_word_template, author, count):
    project = sample_project("article")
    word_file = TemplateBuilder().saved(p("Prepared by {{author}}"), p("{{content}}"), section())
    template = project.document.template.evolve(word_styles=stored_styles(word_file) if has_word_template else "")
    project = project.evolve(document=project.document.evolve(author=author, template=template))

    items = checklist(subject_of(project))

    assert sum("The field Author is empty" in str(item.text) for item in items) == count


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("customer", "version", "is_warned"), [(" ", "1.0", True), ("Northwind", "1.0", False), ("", None, False)]
)
def test_a_version_without_a_customer_is_issued_with_a_warning(tmp_path, customer, version, is_warned):
    project = Project(designs=(build(Blueprint(1, 1, vms=2)),), document=DocumentDetails(customer=customer))

    handover = export_handover(project, HandoverOrder(tmp_path, {}, version=version))

    assert any("without a customer" in str(warning) for warning in handover.warnings) == is_warned
    assert (handover.command is None) == (version is None)
