"""Steps that check the witness, and that move it away from a site which is switched off.

Dynamic quorum never counts fewer than three votes while there is a witness (S597), and static quorum counts them all.
So the last node cannot do without the witness. If that would go off with the site, a temporary file share at the other
site stands in for it.
"""

from collections.abc import Iterator
from copy import replace

from designer.base.texts import msg, sentences
from designer.infrastructure.storage.access import reaches_witness
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.site import Site
from designer.model.witness import WitnessKind
from designer.resilience.cluster.fault_syntax import down_by, failing
from designer.resilience.cluster.votes import has_movable_witness, is_witness_unreachable, witness_vote_configured
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.steps import RunbookCommand, RunbookStep, ScriptParameter

TEMPORARY_SHARE = ScriptParameter("TemporaryShare", msg("path of the file share that stands in for the witness"))
WITNESS_ONLINE = msg("The witness is Online.")
SHOW_WITNESS = RunbookCommand("(Get-ClusterQuorum).QuorumResource | Format-Table Name, State")
"""Get-ClusterQuorum alone prints the witness's name, but not its state."""


def with_witness_check(design: Design, step: RunbookStep) -> RunbookStep:
    """Add the state of the witness to what the step checks, if a cluster of the design has a witness."""
    if not any(map(witness_vote_configured, each_cluster(design))):
        return step
    return replace(step, checks=(*step.checks, SHOW_WITNESS), seen=sentences(step.seen, WITNESS_ONLINE))


def switched_off_with(design: Design, site: Site) -> Down:
    """Return what is down while the site is switched off, as far as it matters to the designed witness."""
    off = down_by(design, failing((site,)))
    if design.witness is None or design.witness.kind is not WitnessKind.DISK:
        return off
    # The site's network and mediator go off last, when the other array already has a mirrored witness disk.
    return Down(nodes=off.nodes, arrays=off.arrays, witness=off.witness)


def temporary_share_site(design: Design, leaving: Site) -> Site | None:
    """Return the site to which the witness moves before ``leaving`` is switched off; None if it stays."""
    if not has_movable_witness(design) or is_witness_unreachable(design):
        return None
    host = design.witness_host
    if host is not None and design.group_of(host.id) is not None:
        return None  # a clustered VM takes the share along
    off = switched_off_with(design, leaving)
    staying = [node for node in design.nodes if node.site != leaving.id]
    if not staying or any(reaches_witness(design, off, node) for node in staying):
        return None
    return design.site(staying[0].site)


def move_witness(design: Design, dialect: Dialect, leaving: Site) -> Iterator[RunbookStep]:
    """Yield the step before a site is switched off, if the other nodes would then lose the witness."""
    site = temporary_share_site(design, leaving)
    if site is None:
        return
    share = msg(
        "Create a file share on a server at {site}, outside the cluster, and give the cluster's account write access.",
        site=site.name,
    )
    why = msg(
        "The designed witness cannot vote while {site} is switched off, and a last voting server cannot run without a "
        "witness.",
        site=leaving.name,
    )
    yield RunbookStep(
        msg("Move the witness to {site}", site=site.name),
        (cmdlets.use_share(TEMPORARY_SHARE.name, dialect),),
        (SHOW_WITNESS,),
        WITNESS_ONLINE,
        points=(share,),
        notes=(why,),
        references=("S597",),
        actions=(Action(kind=ActionKind.MOVE_WITNESS, target=site.id),),
    )


def return_witness(design: Design, dialect: Dialect, returned: Site) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`move_witness`."""
    witness = design.witness
    if witness is None or temporary_share_site(design, returned) is None:
        return
    command = cmdlets.set_quorum(design, dialect)
    yield RunbookStep(
        msg("Move the witness back"),
        (command,) if command else (),
        (SHOW_WITNESS,),
        WITNESS_ONLINE,
        notes=(msg("Skip this step if the witness was not moved. Otherwise remove the temporary share afterwards."),),
        actions=(Action(kind=ActionKind.MOVE_WITNESS, target=witness.id),),
    )
