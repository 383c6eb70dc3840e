"""Step explanations for planned work: evacuation, resume, shutdown and start, votes and the preferred array."""

from msgspec.structs import replace

from designer.base.texts import Message, msg, msg_n, sentences, with_aside
from designer.base.units import duration_text
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.state import ClusterState, QuorumState
from designer.engine.kernel.step_kind import StepKind

_MANUAL = "docs/model/actions.md"


def explain_refused_action(action: Message, reason: Message) -> Narration:
    return Narration(
        msg("“{action}” is refused: {reason}", action=action, reason=reason),
        msg("The cluster cannot do this in its current state, so nothing changes."),
        msg("The cluster would report an error and change nothing."),
        _MANUAL,
        StepKind.ACTION_REFUSED,
    )


def explain_wait(time_us: int) -> Narration:
    return Narration(
        msg("The administrator waits {time}", time=duration_text(time_us)),
        msg("Timers run on during a wait, and so does whatever is in progress."),
        msg("The next action would follow at once."),
        _MANUAL,
        StepKind.WAITING,
    )


def explain_evacuation(site: str, nodes: tuple[str, ...]) -> Narration:
    return Narration(
        msg_n(
            "The evacuation of {site} begins: {nodes} is paused",
            "The evacuation of {site} begins: {nodes} are paused",
            len(nodes),
            site=site,
            nodes=nodes,
        ),
        msg("An evacuation pauses the servers first, and then moves the volumes and VMs that can leave."),
        msg("A VM could move to another server of the same site."),
        f"{_MANUAL}; S60",
        StepKind.SITE_EVACUATED,
    )


def explain_resume(nodes: tuple[str, ...]) -> Narration:
    return Narration(
        msg_n("{nodes} is resumed", "{nodes} are resumed", len(nodes), nodes=nodes),
        msg("A resumed server accepts groups again, and takes back the drained VMs that can move."),
        msg("A pause outlasts a restart, and no failover would use the server."),
        f"{_MANUAL}; S60, S151",
        StepKind.NODE_RESUMED,
    )


def explain_shutdown_request(element: str, *, is_live: bool) -> Narration:
    if is_live:
        why = msg("From Windows Server 2012 R2 on, a server live-migrates its VMs before it shuts down.")
    else:
        why = msg("Before Windows Server 2012 R2, a server is assumed to save its VMs and move them.")
    return Narration(
        msg("The shutdown of {element} begins", element=element),
        sentences(why, msg("A running VM that cannot leave is shut down.")),
        msg("Cutting the power would crash any VM there."),
        f"{_MANUAL}; S590" if is_live else f"{_MANUAL}; assumed",
        StepKind.SHUTDOWN_REQUESTED,
    )


def explain_node_off(node: str) -> Narration:
    return Narration(
        msg("{node} is switched off", node=node),
        msg("A server that shuts down tells the others, so they do not treat it as a failure."),
        msg("After a crash, the cluster would first have to detect the loss."),
        f"{_MANUAL}; S42",
        StepKind.SWITCHED_OFF,
    )


def explain_failed_shutdown(node: str) -> Narration:
    return Narration(
        msg("{node} has failed before it could shut down", node=node),
        msg("A server that has failed needs a repair before it can start."),
        msg("It would have been switched off cleanly."),
        _MANUAL,
        StepKind.SHUTDOWN_FAILED,
    )


def explain_array_off(array: str) -> Narration:
    return Narration(
        msg("{array} is switched off", array=array),
        msg(
            "An array is switched off after the servers of its site. A VM without another copy cannot reach its disks."
        ),
        msg("The array would stay on."),
        f"{_MANUAL}; assumed",
        StepKind.SWITCHED_OFF,
    )


def explain_site_off(site: str) -> Narration:
    return Narration(
        msg("{site} is switched off", site=site),
        msg("The network, and any witness or mediator, are switched off last, because the shutdown may need them."),
        msg("Switched off all at once, the site could cost the cluster its quorum."),
        f"{_MANUAL}; assumed",
        StepKind.SWITCHED_OFF,
    )


def explain_site_on(site: str) -> Narration:
    return Narration(
        msg("{site} is switched on", site=site),
        msg("Its network comes first, with any witness or mediator; then the arrays, and then the servers."),
        msg("A server that starts first would find neither its peers nor its disks."),
        f"{_MANUAL}; assumed",
        StepKind.SWITCHED_ON,
    )


def explain_array_on(array: str) -> Narration:
    return Narration(
        msg("{array} is switched on", array=array),
        msg("An array gets no writes while it is off."),
        msg("Its copies would stay unavailable."),
        f"{_MANUAL}; assumed",
        StepKind.SWITCHED_ON,
    )


def explain_node_on(node: str, *, is_paused: bool) -> Narration:
    stays_paused = msg("It stays paused until it is resumed.") if is_paused else None
    return Narration(
        msg("{node} is switched on", node=node),
        sentences(msg("A cluster server tries to join when it starts."), stays_paused),
        msg("The server would stay off."),
        _MANUAL,
        StepKind.SWITCHED_ON,
    )


def explain_guest_stop(vm: str, node: str, *, is_vm: bool, is_requested: bool) -> Narration:
    if is_requested:
        why = msg("It stays off until an administrator starts it.")
    else:
        why = msg("It could not leave {node}, which is shutting down.", node=node)
    return Narration(
        msg("The guest OS of {vm} shuts down", vm=vm) if is_vm else msg("The service of {vm} stops", vm=vm),
        why,
        msg("{vm} would still be running.", vm=vm),
        f"{_MANUAL}; assumed",
        StepKind.VM_SHUT_DOWN,
    )


def explain_guest_off(vm: str) -> Narration:
    return Narration(
        msg("{vm} is off", vm=vm),
        msg("Its memory is free for other VMs."),
        msg("{vm} would still be running.", vm=vm),
        _MANUAL,
        StepKind.SWITCHED_OFF,
    )


def explain_stop_without_disks(vm: str) -> Narration:
    return Narration(
        msg("{vm} is turned off, because it cannot finish its shutdown without its disks", vm=vm),
        msg("A guest must write to its disks to shut down. It is assumed to be turned off after its usual time."),
        msg("With its disks, it would have shut down cleanly."),
        _MANUAL,
        StepKind.VM_DOWN,
    )


def explain_start_request(vm: str, node: str) -> Narration:
    return Narration(
        msg("An administrator starts {vm} on {node}", vm=vm, node=node),
        msg("It starts where it last ran, or else on another server that can take it."),
        msg("It would stay off."),
        f"{_MANUAL}; S60",
        StepKind.VM_START_REQUESTED,
    )


def explain_vote(node: str, weight: int, quorum: QuorumState) -> Narration:
    return Narration(
        msg("{node} gets a vote", node=node) if weight else msg("The vote of {node} is removed", node=node),
        msg("Votes in the cluster: {total}. Needed for quorum: {need}.", total=quorum.total, need=quorum.need),
        msg("Dynamic quorum never gives a removed vote back."),
        "docs/model/quorum.md; S42",
        StepKind.VOTE_CHANGED,
    )


def explain_witness_move(site: str | None) -> Narration:
    """Explain the change to a temporary file share at the site, or with None back to the designed witness."""
    text = msg("The cluster uses its designed witness again")
    if site is not None:
        text = msg("A temporary file share at {site} is now the witness", site=site)
    return Narration(
        text,
        msg("The witness can be changed while the cluster runs."),
        msg("A witness that is switched off with its site cannot vote."),
        "docs/model/quorum.md; S42, S597",
        StepKind.WITNESS_MOVED,
    )


def explain_preference(array: str, count: int) -> Narration:
    return Narration(
        msg_n(
            "{array} is now the preferred side of {n} volume",
            "{array} is now the preferred side of {n} volumes",
            count,
            array=array,
        ),
        msg("The preferred array continues if the arrays lose contact. The change is assumed to interrupt nothing."),
        msg("Without the preferred array, the other one would need the mediator to continue."),
        "docs/storage/active-active.md; assumed",
        StepKind.PREFERENCE_CHANGED,
    )


def explain_paused_hosts(vm: str, nodes: tuple[str, ...]) -> Narration:
    return Narration(
        msg_n(
            "{vm} stays off: {nodes} is paused", "{vm} stays off: {nodes} are paused", len(nodes), vm=vm, nodes=nodes
        ),
        msg("A paused server accepts no groups, and no other server can start this one."),
        msg("It would start as soon as such a server is resumed."),
        f"{_MANUAL}; S60",
        StepKind.VM_STAYS_OFF,
    )


def explain_host_off(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} stays off: {node} is shut down", vm=vm, node=node),
        msg("No other server can run it."),
        msg("It would start as soon as a server can take it."),
        _MANUAL,
        StepKind.VM_STAYS_OFF,
    )


def with_absent_nodes(narration: Narration, plan: Plan, state: ClusterState) -> Narration:
    """Add to the reason why a VM stays off which nodes are missing on purpose."""
    off = tuple(plan.name(node.id) for node in state.nodes if node.is_switched_off or node.is_stopping)
    if not off:
        return narration
    named = msg_n("{nodes} is shut down", "{nodes} are shut down", len(off), nodes=off)
    return replace(narration, text=with_aside(narration.text, named))
