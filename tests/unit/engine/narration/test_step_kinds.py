"""Each step has a kind, and is worded for the volume and the role that it concerns."""

import re
from itertools import permutations
from pathlib import Path

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.step_kind import StepKind
from designer.engine.serialize import run_json
from designer.model.scenario import MovementKind
from tests.support.roles import ROLE_KINDS, with_role
from tests.support.scripts import fails, moves, ran, repairs
from tests.support.storage_findings import on

OWN_WORDS = {
    "srdf-ce": r"\bR[12]\b",
    "storage-replica": "Storage Replica|A CSV stays",
    "activecluster": "ActiveCluster|active on both arrays",
    "unreplicated": "needs a path to a writable copy",
}
"""What only the steps of that kind of volume may say."""


def mixed(first, second):
    """Two VMs, vm-01 on a volume of the first kind and vm-02 on one of the second."""
    design = on(second if first == "unreplicated" else first, volumes=2)

    def lun_of(product, index):
        if product == "unreplicated":
            return design.luns[index].evolve(r2=None)
        return on(product, volumes=2).luns[index]

    return design.evolve(luns=(lun_of(first, 0), lun_of(second, 1)))


def steps_of(design, movement, *actions):
    return run_json(ran(design, movement, *actions), ENGLISH, design)["steps"]


def said(steps):
    return " ".join(step[key] for step in steps for key in ("text", "why", "otherwise"))


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize(("first", "second"), list(permutations(OWN_WORDS, 2)))
def test_a_volume_is_never_explained_in_the_words_of_another_kind(first, second):
    design = mixed(first, second)
    outage = fails("link:link-replication", 100), repairs("link:link-replication", 200)
    resume = () if first == "unreplicated" else (repairs("pair:lun-01", 1800),)
    steps = [
        *steps_of(design, moves(to="p2"), *outage),
        *steps_of(design, moves(to="s1")),
        *steps_of(design, None, fails("site:site-p"), repairs("site:site-p", 900), *resume),
    ]
    text = said([step for step in steps if step["subject"] in {"vm-01", "lun-01"}])

    assert design.vm("vm-01").luns == ("lun-01",)
    assert {kind for kind, words in OWN_WORDS.items() if re.search(words, text)} == {first}
    assert "other" not in {step["kind"] for step in steps}


def test_activecluster_with_an_unreplicated_lun_never_speaks_of_r1_and_r2():
    design = mixed("activecluster", "unreplicated")
    faults = fails("array:array-p", 300), repairs("array:array-p", 900), repairs("update:lun-01", 1000)

    assert not re.search(r"\bR[12]\b|between sites the link must be up", said(steps_of(design, moves(), *faults)))


@pytest.mark.parametrize("kind", ROLE_KINDS)
def test_a_role_is_worded_as_a_service_beside_a_vm(kind):
    steps = steps_of(with_role(kind=kind), moves(MovementKind.MOVE), fails("vm:vm-02", 600))
    starts = {step["subject"]: step["text"] for step in steps if step["kind"] == "vm-booting"}

    assert starts["vm-01"] == "The service of Files starts on S1"
    assert starts["vm-02"].startswith("VM-02 boots on")


def test_the_manual_lists_every_kind_of_step():
    manual = (Path(__file__).parents[4] / "docs" / "command-line.md").read_text("utf-8")
    table = manual.partition("### Kinds of steps")[2].partition("|---|---|")[2].partition("\n\n")[0]

    assert set(re.findall("`(.*?)`", table)) == set(StepKind) - {StepKind.OTHER}
