"""One runbook speaks one dialect: no command in it is younger than the Windows it is for."""

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import MemoryKind
from designer.planning.blueprint import WitnessPlace
from designer.runbook.assemble import assemble
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.writers.markdown import markdown
from designer.runbook.writers.script import script
from tests.support.designs import changed, with_settings
from tests.support.scripts import design

ONLY_IN_THE_NEWEST_DIALECT = (
    "-ForceQuorum",
    "-NoWitness",
    "-FileShareWitness",
    "-DiskWitness",
    "Quarantine",
    "AutomaticCriticalErrorAction",
    "-CloudWitness",
    "ClusterFaultDomain",
    "PreferredSite",
    "CrossSite",
    "ResiliencyDefaultPeriod",
)
YOUNGER_THAN = {
    Dialect.W2008R2: (
        "-PreventQuorum",
        "-Drain",
        "-MigrationType",
        "Install-WindowsFeature",
        "Set-VM",
        "New-VM",
        "Format-Volume",
        ".Priority",
        "DynamicQuorum",
        *ONLY_IN_THE_NEWEST_DIALECT,
    ),
    Dialect.W2012R2: ONLY_IN_THE_NEWEST_DIALECT,
}
"""Words that a later Windows brought."""


def everything(era: Era, witness: WitnessPlace = WitnessPlace.NONE) -> Design:
    """2+1 whose runbook needs as many kinds of commands as there are: a node without a vote, Dynamic Memory."""
    built = design(2, 1, era=era, witness=witness, no_votes=("p2",), vms=1)
    memory = built.vms[0].memory.evolve(kind=MemoryKind.DYNAMIC, maximum_mib=8192)
    return changed(built, "vms", "vm-01", memory=memory)


def said(subject: Design, dialect: Dialect | None = None) -> str:
    """Script and checklist together."""
    runbook = assemble(subject, dialect)
    return script(runbook, ENGLISH) + markdown(runbook, ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize("dialect", list(YOUNGER_THAN))
@pytest.mark.parametrize("witness", [WitnessPlace.THIRD, WitnessPlace.DISK])
def test_no_command_is_younger_than_its_windows(dialect: Dialect, witness: WitnessPlace) -> None:
    text = said(everything(Era.W2019, witness), dialect)

    assert [word for word in YOUNGER_THAN[dialect] if word in text] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("dialect", "word"),
    [(Dialect.W2008R2, "-FixQuorum"), (Dialect.W2012R2, "-FixQuorum"), (Dialect.W2016, "-ForceQuorum")],
)
def test_quorum_is_forced_in_the_words_of_the_windows(dialect: Dialect, word: str) -> None:
    assert f"Start-ClusterNode -Name 'S1' {word}" in said(design(1, 1, vms=1, era=Era.W2008R2SP1), dialect)


@pytest.mark.parametrize(
    ("era", "dialect"),
    [
        (Era.W2008R2SP1, Dialect.W2008R2),
        (Era.W2012, Dialect.W2012R2),
        (Era.W2012R2, Dialect.W2012R2),
        (Era.W2016, Dialect.W2016),
        (Era.W2025, Dialect.W2016),
    ],
)
def test_the_oldest_node_decides_what_is_spoken(era: Era, dialect: Dialect) -> None:
    newer = changed(design(2, 1, era=era), "nodes", "p1", os=Era.W2025)

    assert dialect_of(newer) is dialect


@pytest.mark.every_case
def test_commands_that_a_node_does_not_know_are_reported_first() -> None:
    old = design(1, 1, vms=1, era=Era.W2008R2SP1)

    assert "some servers run an older version" in str(assemble(old, Dialect.W2016).errors[0])
    assert not any("older version" in str(error) for error in assemble(old, Dialect.W2008R2).errors)


@pytest.mark.every_case
def test_a_cloud_witness_is_left_to_people_where_no_command_sets_it() -> None:
    text = said(design(1, 1, vms=1, era=Era.W2016, witness=WitnessPlace.CLOUD), Dialect.W2012R2)

    assert "Set-ClusterQuorum" not in text
    assert "requires Windows Server 2016" in text


@pytest.mark.slow
def test_votes_that_stand_still_are_set_where_they_would_move() -> None:
    still = with_settings(design(1, 1, vms=1, era=Era.W2016), "quorum", dynamic=False)

    assert "(Get-Cluster).DynamicQuorum = 0" in said(still)
    assert "DynamicQuorum" not in said(design(1, 1, vms=1, era=Era.W2016))
