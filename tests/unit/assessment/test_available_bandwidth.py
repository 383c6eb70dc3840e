"""The most bandwidth that can be had is a target, and nothing orders or advises a larger circuit."""

from copy import replace
from math import ceil

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.fit import fit_of
from designer.assessment.fixed_sizes import fixed_shortages
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.target_texts import result_sentence
from designer.base.texts import ENGLISH
from designer.comparison.proposal.propose import ProposalScope, propose
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.recommend import recommendation_of
from designer.comparison.summary import quotes
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.fixes import fix_for
from designer.model.backup import SOUND_POLICY
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.set_values import REPLICA_INTERVAL, with_set
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.planning.generate import generate
from designer.planning.network.cables import BETWEEN_SITES, CableUse, cables_of
from designer.planning.structure.by_architecture import structure_of
from designer.report.content import texts_in
from designer.report.sections.hld.core_network import client_topics
from designer.report.sections.requirements import requirements_table
from tests.support.client_facts import plain
from tests.support.designs import changed_all, with_settings
from tests.support.documents import gather, summary_section
from tests.support.networked import Form, fresh
from tests.support.set_values import with_link_rate
from tests.support.write_loads import writing

REPLICA, MIRRORED = Form(HYPER_V_REPLICA.id, 2, 1), Form(ACTIVECLUSTER.id, 2, 2)
FORMS = (REPLICA, MIRRORED, Form(STORAGE_REPLICA.id, 2, 2))
TARGET = "available-bandwidth"


def limited(form, most_mbit, writes_mib_s=10, vm_traffic_mbit=0):
    """Return the generated design, with switches and without growth, whose VMs write this much in all."""
    design = fresh(form, NetworkLayout.CONVERGED)
    cluster = structure_of(design).with_usual_targets(design.cluster)
    requirements = cluster.requirements.evolve(
        max_link_mbit=most_mbit, workload_growth_percent=0, vm_traffic_mbit=vm_traffic_mbit
    )
    design = design.evolve(cluster=cluster.evolve(requirements=requirements))
    return generate(writing(design, writes_mib_s / len(design.vms)))


def missed(design):
    return [check.id for check in Assessment(design).missed_targets]


def circuits(design, uses=BETWEEN_SITES):
    return {cable.rate_mbit for cable in cables_of(design) if cable.use in uses}


@pytest.mark.every_case
@pytest.mark.parametrize(("most_mbit", "expected"), [(104, [TARGET]), (105, [])])
def test_the_target_turns_at_the_need_and_replaces_the_shortage_of_the_link(most_mbit, expected):
    """10 MiB/s are 83.9 Mbit/s; on 80 % of the link, 104.9."""
    assert missed(limited(REPLICA, most_mbit)) == expected


@pytest.mark.every_case
def test_two_circuits_do_not_double_what_can_be_had():
    """100 MiB/s are 839 Mbit/s; with a margin of 20 % on 80 % of the link, 1,258."""
    design = limited(FORMS[2], 1000, writes_mib_s=100)

    assert [route.rate_mbit for route in design.network_links] == [1000, 1000]
    assert missed(design) == [TARGET]
    assert plain(result_sentence(Assessment(design).missed_targets[0])).endswith("1.3 Gbit/s; 1 Gbit/s can be had.")


@pytest.mark.every_case
def test_after_an_array_failure_the_circuits_share_the_load_as_they_do_in_the_sizing():
    (load,) = Assessment(limited(MIRRORED, 100_000, writes_mib_s=100)).demand.links
    most_mbit = ceil(max(load.normal_total_mbit, load.total_mbit / 2))

    assert most_mbit < load.total_mbit
    assert TARGET not in missed(limited(MIRRORED, most_mbit, writes_mib_s=100))
    assert TARGET in missed(limited(MIRRORED, most_mbit - 2, writes_mib_s=100))


@pytest.mark.every_case
@pytest.mark.parametrize("form", FORMS, ids=lambda form: form.product)
def test_a_variant_that_needs_less_meets_it_with_no_larger_circuit(form):
    design = limited(form, 1000)

    assert Assessment(design).target(TARGET).is_met
    assert missed(design) == []
    assert max(circuits(design)) <= 1000


@pytest.mark.every_case
@pytest.mark.parametrize("form", [REPLICA, MIRRORED], ids=lambda form: form.product)
def test_every_output_has_the_same_words_and_the_figure_of_the_link_needed(form):
    design = limited(form, 50)
    variant, project = Assessment(design), Project(designs=(design,))
    evidence = gather(project, ENGLISH, BundledRuler())
    needs = plain(judged_table(variant).overall(RowId.BANDWIDTH).result)

    assert missed(design) == [TARGET]
    assert needs in plain(quotes.verdict(variant, judged_table(variant)).reason)
    assert needs in " ".join(map(plain, fit_of(Assessment(project.design(design.id))).lines))
    assert f"{needs}. Target: at most 50 Mbit/s" in " ".join(map(plain, texts_in((summary_section(evidence),))))
    table = " ".join(map(plain, texts_in((requirements_table(evidence),))))
    assert f"at most 50 Mbit/s per circuit {needs}" in table


@pytest.mark.parametrize("form", FORMS, ids=lambda form: form.product)
def test_no_remedy_or_quick_fix_asks_for_more_than_can_be_had(form):
    design = limited(form, 50)
    project = Project(designs=(design,))
    findings = analyse(design)

    assert any("Only 50 Mbit/s can be had" in plain(finding.remedy) for finding in findings)
    for finding in findings:
        remedy = plain(finding.remedy).lower()
        assert not any(words in remedy for words in ("bandwidth", "provide")), finding.rule
        if fix := fix_for(project, design.id, finding.rule, finding.subjects):
            assert max(circuits(fix.apply(project).designs[0])) <= 50, finding.rule


@pytest.mark.every_case
def test_a_link_that_could_be_faster_is_still_reported_as_too_slow():
    design = with_link_rate(limited(REPLICA, 1000), 100)

    assert missed(design) == ["bandwidth"]
    assert any(plain(finding.remedy).startswith("Provide 110 Mbit/s") for finding in analyse(design))


@pytest.mark.every_case
def test_a_link_that_is_set_to_more_misses_it_unless_the_client_owns_it():
    design = with_link_rate(limited(REPLICA, 1000), 10_000)

    assert list(map(plain, map(result_sentence, Assessment(design).missed_targets))) == [
        "Available bandwidth: WAN set to 10 Gbit/s; 1 Gbit/s can be had."
    ]
    assert missed(changed_all(design, "network_links", owned=True)) == []


@pytest.mark.every_case
def test_the_card_blames_an_owned_link_only_if_a_sufficient_one_can_be_had():
    """60 MiB/s are 503 Mbit/s; with a margin of 20 % on 80 % of the link, 755."""

    def kept(most_mbit):
        design = limited(Form("peer-persistence", 2, 2), most_mbit, writes_mib_s=60)
        design = changed_all(design, "replication_links", rate_mbit=500, owned=True)
        return list(map(plain, fixed_shortages(Assessment(design))))

    assert kept(700) == []
    assert kept(3000)[0].endswith("the client owns 500 Mbit/s; a new one would have 2 × 3 Gbit/s.")


@pytest.mark.every_case
def test_a_single_site_does_not_have_the_target():
    assert Assessment(limited(Form(ACTIVECLUSTER.id, 3, 0), 50)).target(TARGET) is None


@pytest.mark.parametrize("product", [ACTIVECLUSTER.id, "peer-persistence"])
@pytest.mark.parametrize(
    ("most_mbit", "isl_mbit", "is_fcip"), [(10_000, 8000, False), (6000, 6000, True), (1000, 1000, True)]
)
def test_inter_switch_links_take_a_speed_of_the_switches_or_else_gateways(product, most_mbit, isl_mbit, is_fcip):
    """Switches for adapters of 32 Gbit/s run at 8, 16 or 32."""
    design = limited(Form(product, 2, 2), most_mbit)

    assert {node.hba_rate_mbit for node in design.nodes} == {32_000}
    assert circuits(design, {CableUse.ISL}) == {isl_mbit}
    assert any("FCIP gateways" in plain(text) for _, text in client_topics(design)) is is_fcip


@pytest.mark.every_case
@pytest.mark.parametrize(("most_mbit", "expected"), [(200, []), (150, ["rpo"])])
def test_the_longer_rpo_of_a_slower_wan_is_judged(most_mbit, expected):
    """Sending 300 s of 83.9 Mbit/s takes 157 s on 80 % of 200 Mbit/s, and 210 s on 80 % of 150."""
    design = with_set(limited(REPLICA, most_mbit), [REPLICA_INTERVAL])
    component, site = map(design.cluster.recovery_targets, FailureCase)
    cluster = design.cluster.with_recovery_targets(component, replace(site, rpo_s=480))

    assert missed(generate(design.evolve(cluster=cluster))) == expected


@pytest.mark.every_case
def test_variants_are_ranked_on_the_lowest_limit():
    strict, free = limited(REPLICA, 50), limited(REPLICA, None).evolve(id="free")

    held = on_common_targets((Assessment(strict), Assessment(free)))

    assert [[check.id for check in variant.missed_targets] for variant in held] == [[TARGET], [TARGET]]


@pytest.mark.every_case
def test_a_mirror_that_cannot_be_carried_is_not_recommended_for_its_recovery():
    mirrored, replicas = limited(MIRRORED, 50).evolve(id="mirrored", label="Mirrored"), limited(REPLICA, 50)

    recommendation = recommendation_of((Assessment(mirrored), Assessment(replicas)))

    assert recommendation.design == replicas.id
    assert "Mirrored cannot work with the available bandwidth." in plain(recommendation.paragraph)


@pytest.mark.slow
def test_propose_says_why_an_architecture_cannot_meet_it():
    (proposed,) = propose(Project(designs=(limited(REPLICA, 50),)), ProposalScope(products=(HYPER_V_REPLICA,)))

    assert "Available bandwidth: needs 110 Mbit/s; 50 Mbit/s can be had." in plain(proposed.reason)


@pytest.mark.every_case
def test_no_recovery_is_claimed_as_unique_that_a_variant_without_the_bandwidth_has_too():
    mirrored = limited(MIRRORED, 50).evolve(id="mirrored", label="Mirrored")
    replicas = limited(REPLICA, 50)
    small = replicas.evolve(
        id="small",
        nodes=tuple(node.evolve(memory_mib=8192) if node.site == "site-s" else node for node in replicas.nodes),
    )

    deciding = plain(recommendation_of([Assessment(design) for design in (mirrored, replicas, small)]).deciding)

    assert deciding.startswith("Mirrored cannot work with the available bandwidth.")
    assert "alone" not in deciding
    assert "but only" not in deciding


def with_backup_copy(design, copy_mbit):
    return generate(with_settings(design, "requirements", backup=SOUND_POLICY.evolve(copy_mbit=copy_mbit)))


@pytest.mark.every_case
@pytest.mark.parametrize(("form", "needed_mbit"), [(REPLICA, 205), (FORMS[2], 226)], ids=["replica", "mirror"])
def test_the_backup_copy_counts_on_the_line_that_it_shares(form, needed_mbit):
    """10 MiB/s need 104.9 Mbit/s, or 125.8 with a mirror's margin of 20 %. The copy adds 100."""
    enough = with_backup_copy(limited(form, needed_mbit), 100)
    too_little = with_backup_copy(limited(form, needed_mbit - 1), 100)

    assert missed(enough) == []
    assert missed(too_little) == [TARGET]
    assert " and backup;" in plain(Assessment(too_little).target(TARGET).gap)


@pytest.mark.every_case
def test_the_vms_own_traffic_counts_on_a_route_but_emptying_a_site_does_not():
    """10 MiB/s need 125.8 Mbit/s with a mirror's margin, and each VM adds 50."""
    needed_mbit = 126 + 50 * len(limited(FORMS[2], 1000).vms)
    too_little = Assessment(limited(FORMS[2], needed_mbit - 1, vm_traffic_mbit=50))

    assert missed(limited(FORMS[2], needed_mbit, vm_traffic_mbit=50)) == []
    assert missed(too_little.design) == [TARGET]
    assert " for storage and VM traffic;" in plain(too_little.target(TARGET).gap)
    assert not too_little.cannot_mirror


def test_the_backup_copy_does_not_add_to_a_dedicated_replication_link():
    """The mirror needs less than 1,000 Mbit/s of Fibre Channel, and the copy all 1,000 of a route."""
    assert missed(with_backup_copy(limited(MIRRORED, 1000), 1000)) == []


@pytest.mark.every_case
def test_a_wan_that_carries_only_the_replicas_is_too_slow_for_the_backup_copy_too():
    """105 + 100 Mbit/s, which is printed with two digits."""
    design = with_backup_copy(limited(REPLICA, 1000), 100)
    too_slow = with_link_rate(design, 204)

    assert missed(with_link_rate(design, 205)) == []
    assert missed(too_slow) == ["bandwidth"]
    (finding,) = (finding for finding in analyse(too_slow) if finding.rule == "HR03")
    assert plain(finding.remedy).startswith("Provide 210 Mbit/s")


@pytest.mark.every_case
@pytest.mark.parametrize("form", FORMS, ids=lambda form: form.product)
def test_nothing_in_the_summary_rests_on_bandwidth_that_cannot_be_had(form):
    design = limited(form, 50)

    evidence = gather(Project(designs=(design,)), ENGLISH, BundledRuler())
    text = " ".join(map(plain, texts_in((summary_section(evidence),))))

    assert ("Failover cannot work" if design.replica is None else "longer at peak times") in text
    assert "No data lost" not in text
    assert "of data at risk" not in text
    assert ("of downtime" in text) == (design.replica is not None)
