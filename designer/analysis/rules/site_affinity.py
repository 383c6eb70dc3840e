"""The rule that VMs lie on volumes of their own site (docs/model/failures.md)."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.texts import msg
from designer.infrastructure.storage.site_affinity import SOURCES, displaced_vms
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import named


def vms_away_from_their_volumes(design: Design) -> Iterator[Observation]:
    """ST57: from 2016 on, Windows migrates a VM to the site that owns its CSV, so it does not stay where it is drawn.

    An active-active CSV is taken to be owned at the site of most of its VMs, where the runbook puts it.
    """
    for site_id, vms in displaced_vms(design).items():
        yield Observation(
            ids(vms),
            msg(
                "Windows will migrate {vms} to {site}, because it keeps a VM at the site that owns its CSV. Loads and "
                "failures are judged for the placement before that move.",
                vms=named(design, ids(vms)),
                site=design.name_of(site_id),
            ),
            msg("Give each site's VMs their own volumes."),
        )


RULES: tuple[Rule, ...] = (
    Rule("ST57", Severity.WARNING, msg("VM on a volume of the other site"), vms_away_from_their_volumes, SOURCES),
)
