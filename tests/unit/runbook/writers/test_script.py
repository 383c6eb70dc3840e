"""The script: it asks before it does anything, and no name in a design ever becomes a command."""

import re
from functools import cache

import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, Language
from designer.model.design import Design
from designer.runbook.assemble import assemble
from designer.runbook.writers.script import script
from tests.support.designs import changed_all
from tests.support.powershell import code_of, pieces
from tests.support.scripts import design

HOSTILE = "'; Remove-Item C:\\ -Recurse #\u2019; $(Stop-Computer) \u201a\"`"


@cache
def small() -> Design:
    return design(2, 1, vms=2)


@cache
def written() -> str:
    """The script of a small design whose site loss needs a person."""
    return script(assemble(small()), ENGLISH)


def function(name: str, text: str) -> str:
    """The body of one function of the script."""
    found = re.search(rf"^function {name} \{{\r?\n(.*?)^\}}", text, re.DOTALL | re.MULTILINE)
    assert found is not None
    return found[1]


def named(subject: Design, name: str) -> Design:
    """The design with everything in it called so, told apart by a number only."""
    for collection in ("sites", "nodes", "arrays", "luns", "vms", "groups", "networks", "network_links"):
        subject = changed_all(subject, collection, name=name)
    return subject.evolve(label=name, cluster=subject.cluster.evolve(name=name))


@pytest.mark.every_case
def test_no_name_becomes_a_command() -> None:
    harmless, hostile = (script(assemble(named(small(), name)), ENGLISH) for name in ('x"', HOSTILE))

    assert code_of(hostile) == code_of(harmless)
    assert any(said == HOSTILE for kind, said in pieces(hostile) if kind == "text")


@pytest.mark.every_case
def test_names_that_mean_several_elements_are_left_to_people() -> None:
    runbook = assemble(changed_all(small(), "nodes", name="P*"))

    assert "P*" in str(runbook.errors[0])
    assert not re.search(r"(Suspend|Start)-ClusterNode -Name", code_of(script(runbook, ENGLISH)))


@pytest.mark.every_case
def test_nothing_runs_outside_of_a_step() -> None:
    for procedure in ("Build", "Move", "Loss", "Cut", "Return"):
        code = code_of(function(f"Invoke-{procedure}", written()))
        outside = re.sub(r"-(?:Commands|Until|Looks) \{.*?^    \}", "", code, flags=re.DOTALL | re.MULTILINE)
        assert "Cluster" not in outside, procedure


@pytest.mark.every_case
def test_a_step_shows_its_commands_and_asks_before_it_runs_them() -> None:
    body = function("Invoke-Step", written())

    shown, asked, run = (
        body.index(word) for word in ("$Commands.ToString()", "$PSCmdlet.ShouldProcess(", "& $Commands")
    )
    assert shown < asked < run
    assert "SupportsShouldProcess = $true, ConfirmImpact = 'High'" in body


@pytest.mark.every_case
def test_a_script_without_arguments_only_lists_its_procedures() -> None:
    *_, end = written().split("if (-not $Procedure) {")

    listing, _, run = end.partition("return")
    assert re.findall(r"-Procedure (\w+):", listing) == [procedure.word for procedure in assemble(small()).procedures]
    assert run.count("& ('Invoke-' + $Procedure)") == 1


def test_quorum_is_forced_only_after_the_loss_was_declared() -> None:
    steps = re.findall(r"Invoke-Step \d+ '([^']*)'( -IsCondition)?", function("Invoke-Loss", written()))

    assert steps[:2] == [
        ("Declare a disaster at the primary site", " -IsCondition"),
        ("Force quorum on S1", " -IsCondition"),
    ]


def test_what_is_said_to_arrays_is_shown_and_never_run() -> None:
    assert "naviseccli" in written()
    assert "naviseccli" not in code_of(written())


def test_a_missing_address_is_asked_for_before_the_cluster_is_created() -> None:
    body = function("Invoke-Build", written())

    assert body.index("if (-not $ClusterAddress) { throw 'Specify -ClusterAddress") < body.index("New-Cluster ")


def test_lines_end_as_windows_ends_them() -> None:
    assert not re.search(r"(?<!\r)\n|\r(?!\n)", written())


@pytest.mark.every_case
@pytest.mark.parametrize(("language", "yes"), [("en", "'y', 'yes'"), ("cs", "'a', 'ano'")])
def test_only_whole_words_of_the_language_confirm(language: Language, yes: str) -> None:
    text = script(assemble(small()), translator(language))
    body = function("Invoke-Step", text)

    assert text.count("Read-Host") == 1
    assert body.count("Read-Answer") == body.count(f"if (@({yes}) -notcontains ") == 2
    assert "match" not in code_of(body)


def test_powershell_s_own_prompt_which_takes_enter_as_yes_is_never_shown() -> None:
    body = function("Invoke-Step", written())

    assert body.count("ShouldProcess(") == 1
    assert re.search(r"if \(\$WhatIfPreference\) \{\s+\[void\] \$PSCmdlet.ShouldProcess\(.*\s+return", body)
