"""Released checks can be called by themselves, and then too say nothing of a second site where there is none."""

import pytest

from designer.analysis.rules.groups import no_peer_owner
from designer.analysis.rules.quorum import disk_witness_across_sites, witness_at_a_site
from designer.planning.blueprint import Blueprint, WitnessPlace, build


@pytest.mark.parametrize("check", [no_peer_owner, disk_witness_across_sites, witness_at_a_site])
def test_it_is_silent_at_one_site(check):
    assert not list(check(build(Blueprint(2, 0, WitnessPlace.DISK))))
