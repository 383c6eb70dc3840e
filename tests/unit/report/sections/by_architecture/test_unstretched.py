"""The documents of a single site, of two clusters with Hyper-V Replica, and of projects that mix them."""

import re
from functools import cache

import pytest

from designer.assessment.requirement_table.actions import ADD_SECOND_SITE
from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.properties import SetDocumentDetail
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design
from designer.model.era import Era
from designer.model.project import Project, new_project
from designer.model.replica import ReplicaAuthentication, ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import Section, Table, texts_in, walk
from designer.report.document import DOCUMENT_KINDS, report
from designer.report.office.worksheets import worksheets
from designer.report.profile import Profile
from designer.report.sections.control import title_of
from tests.support.documents import assemble, gather, texts_of
from tests.support.plain_texts import pdf_pages
from tests.support.unstretched import replicated, single_site

SECOND_SITE = re.compile(
    r"replica|second(ary)? site|(other|each) site|(both|two) sites|stretch|(cross|inter)-site|between the sites|mirror",
    re.IGNORECASE,
)
STRETCHED = re.compile(
    r"(?<!not )stretched cluster|cluster spans|cross-site|live migration to the other|mirrored|Cluster Enabler|R1\b"
    r"|partitions the cluster|failover between sites automatic",
    re.IGNORECASE,
)
SWITCHED = {"network": NetworkLayout.CONVERGED}


def _partly(design: Design) -> Design:
    return design.evolve(vms=(design.vms[0].evolve(replicated=False), *design.vms[1:]))


DESIGNS = {
    "3+0": lambda: single_site(3, vms=4, **SWITCHED),
    "1+0": lambda: single_site(1, vms=2),
    "3+2": lambda: replicated(3, 2, vms=4, **SWITCHED),
    "3+1": lambda: _partly(replicated(3, 1, vms=4, witness=WitnessPlace.THIRD)),
    "1+1": lambda: replicated(
        1, 1, vms=2, settings=ReplicaSettings(authentication=ReplicaAuthentication.CERTIFICATE, change_percent=2)
    ),
}


@cache
def evidence_of(name: str):
    return gather(Project(designs=(DESIGNS[name](),)), ENGLISH, BundledRuler())


@cache
def document_of(name: str, profile: Profile):
    return assemble(evidence_of(name), profile, "", also=tuple(Chapter) if profile is Profile.HLD else ())


def rendered(texts) -> str:
    return "\n".join(map(ENGLISH.render, texts)).replace("\u00a0", " ")


def chapter(name: str, profile: Profile, key: Chapter) -> str:
    blocks = walk(document_of(name, profile).blocks)
    return rendered(texts_in(tuple(it for it in blocks if isinstance(it, Section) and it.chapter == key)))


def lines_with(pattern: re.Pattern[str], name: str, profile: Profile) -> list[str]:
    return [line for line in rendered(texts_of(document_of(name, profile))).splitlines() if pattern.search(line)]


@pytest.mark.slow
@pytest.mark.parametrize("profile", Profile)
@pytest.mark.parametrize("name", ["3+0", "1+0"])
def test_one_site_is_documented_without_a_word_about_a_second(name, profile):
    """Only the open point about its loss proposes one."""
    assert set(lines_with(SECOND_SITE, name, profile)) <= {str(ADD_SECOND_SITE)}


@pytest.mark.every_case
def test_the_summary_of_one_site_says_what_its_loss_means():
    summary = chapter("3+0", Profile.HLD, Chapter.SUMMARY)

    assert "4 VMs stay off\nif a site is lost" in summary
    assert "Data at risk\nif a site is lost" in summary
    assert str(ADD_SECOND_SITE) in summary


@pytest.mark.slow
@pytest.mark.parametrize("profile", Profile)
@pytest.mark.parametrize("name", ["3+2", "3+1", "1+1"])
def test_two_clusters_are_never_described_as_stretched(name, profile):
    assert lines_with(STRETCHED, name, profile) == []


@pytest.mark.every_case
def test_the_summary_opens_with_what_is_built_and_the_manual_failover():
    opening = chapter("3+2", Profile.HLD, Chapter.SUMMARY).partition("Variant")[0]

    assert "3 servers at the primary site and 2 on standby" in opening
    assert "an administrator starts the copies" in opening
    # 30 min to decide, 4 × 10 s to fail over, 1 min to boot and 5 min for the addresses
    assert "37 min" in opening
    assert re.search(r"5(\.\d)? min\sof data at risk", opening)


@pytest.mark.every_case
def test_the_link_follows_from_the_disks_and_the_change_rate():
    # 4 × 80 GiB = 320 GiB = 343.6 GB; 5 % a day = 1.59 Mbit/s; × 3 ÷ 0.8 = 5.97 Mbit/s
    text = chapter("3+2", Profile.HLD, Chapter.STORAGE)

    assert "4 of 4, with 320 GiB of disks." in text
    assert "0.19 MiB/s (from an assumed change rate of 5 % of the disks a day)" in text
    assert "rounded up\n6 Mbit/s" in chapter("3+2", Profile.HLD, Chapter.NETWORKS)
    assert "Link needed\n6 Mbit/s" in chapter("3+2", Profile.LLD, Chapter.STORAGE)
    assert "(from the entered daily change rate), 2 % of the disks a day" in chapter(
        "1+1", Profile.HLD, Chapter.STORAGE
    )


@pytest.mark.every_case
@pytest.mark.parametrize("profile", [Profile.HLD, Profile.LLD])
def test_a_licensing_partner_must_confirm(profile):
    assert "licensing partner to confirm" in chapter("3+2", profile, Chapter.MATERIALS)


@pytest.mark.every_case
def test_the_lld_has_both_clusters_and_their_brokers():
    storage = chapter("3+2", Profile.LLD, Chapter.STORAGE)

    assert all(part in storage for part in ("HVCLUSTER-BRK", "HVSTANDBY-BRK", "TCP 80", "HTTP Listener", "01-Replica"))
    for key in (Chapter.QUORUM, Chapter.SETTINGS, Chapter.ADDRESSES):
        assert all(name in chapter("3+2", Profile.LLD, key) for name in ("HVCLUSTER", "HVSTANDBY"))
    assert "Unplanned failover" in chapter("3+2", Profile.LLD, Chapter.FAILURES)


@pytest.mark.every_case
def test_two_single_hosts_have_certificates_and_no_cluster():
    assert all(part in chapter("1+1", Profile.LLD, Chapter.STORAGE) for part in ("TCP 443", "HTTPS Listener"))
    assert not any(chapter("1+1", Profile.LLD, key) for key in (Chapter.QUORUM, Chapter.GROUPS, Chapter.SETTINGS))
    assert "HVCLUSTER" not in rendered(texts_of(document_of("1+1", Profile.HLD)))


@pytest.mark.every_case
def test_a_vm_without_a_replica_is_named():
    name = DESIGNS["3+1"]().vms[0].name

    assert f"restored from a backup if their site is lost: {name}." in chapter("3+1", Profile.HLD, Chapter.STORAGE)
    assert f"Without a replica\nName\n{name}" in chapter("3+1", Profile.LLD, Chapter.STORAGE)


@pytest.mark.every_case
def test_the_workbook_has_the_standby():
    evidence = evidence_of("3+2")
    sheets: dict[str, Table] = {ENGLISH.render(it.caption): it for it in worksheets(evidence.project, evidence.chosen)}

    assert len(sheets["Volumes"].rows) == 2 * len(evidence.chosen.design.luns)
    assert {"HVSTANDBY", "HVSTANDBY-BRK"} <= {row[0] for row in sheets["Addresses"].rows}
    assert all(len(row) == len(table.columns) for table in sheets.values() for row in table.rows)


def _half_drawn():
    whole = replicated(2, 2, vms=2)
    empty = Design(id="empty", label="Empty")
    sites = Design(id="sites", label="Sites", sites=whole.sites, cluster=whole.cluster.evolve(**_NO_QUORUM))
    primary = single_site(2, vms=2)
    return (
        empty.evolve(cluster=empty.cluster.evolve(replica=ReplicaSettings())),
        sites,
        primary.evolve(cluster=primary.cluster.evolve(replica=ReplicaSettings())),
        whole.evolve(network_links=(), layout=empty.layout),
        whole.evolve(vms=(), groups=(), layout=empty.layout),
    )


_NO_QUORUM = {"quorum": Design(id="a", label="a").cluster.quorum}


@pytest.mark.slow
@pytest.mark.parametrize("at", range(5))
def test_a_half_drawn_design_has_a_document(at):
    evidence = gather(Project(designs=(_half_drawn()[at],)), ENGLISH, BundledRuler())

    assert assemble(evidence, Profile.HLD, "", also=tuple(Chapter)).blocks
    assert assemble(evidence, Profile.LLD, "").blocks
    worksheets(evidence.project, evidence.chosen)


def mixed(recommended: str) -> Project:
    designs = {
        "stretched": build(Blueprint(3, 3, vms=4, era=Era.W2025)),
        "3+2": DESIGNS["3+2"](),
        "3+0": DESIGNS["3+0"](),
    }
    named = tuple(it.evolve(id=f"v{at}", label=label) for at, (label, it) in enumerate(designs.items()))
    return Project(designs=named, recommended=named[list(designs).index(recommended)].id)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize("subject", ["stretched", "3+2", "3+0"])
def test_a_mixed_project_has_a_summary_of_one_page_whichever_is_the_subject(subject, language):
    pages = pdf_pages(report(mixed(subject), translator=translator(language)))

    assert ("Decision requested" if language == "en" else "Požadované rozhodnutí") in pages[2]


@pytest.mark.slow
@pytest.mark.parametrize("kind", DOCUMENT_KINDS)
def test_two_clusters_are_written_in_every_format(kind):
    assert report(Project(designs=(DESIGNS["3+1"](),)), profile=Profile.AS_BUILT, translator=ENGLISH, kind=kind)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("name", "title"),
    [
        ("3+0", "Hyper-V failover cluster"),
        ("1+0", "Hyper-V host"),
        ("3+2", "Two clusters with Hyper-V Replica"),
        ("3+1", "Hyper-V cluster with a standby host"),
        ("1+1", "Two hosts with Hyper-V Replica"),
    ],
)
def test_the_default_title_is_true_of_the_subject_and_an_entered_one_stays(name, title):
    design = DESIGNS[name]()
    new = new_project("Work", ENGLISH_NAMES, (design,))

    cleared = SetDocumentDetail("title", "").apply(SetDocumentDetail("title", "Malin").apply(new))

    for project in (new, cleared, Project(designs=(design,))):
        assert ENGLISH.render(title_of(project, design)) == title
    assert title_of(new.evolve(document=new.document.evolve(title="Malin")), design) == "Malin"
