"""The effect of a faulty resource on its VM: an outage or repeated failovers (docs/model/failover.md)."""

from msgspec import Struct

from designer.base.units import US_PER_MS, US_PER_S
from designer.model.workload import RestartAction, VirtualMachine
from designer.resilience.cluster.admission import share_out
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.failover.dependencies import CONFIGURATION, DISK, ENABLER, VM, WORDS, Chain, group_chain
from designer.resilience.failover.durations import start_ms, stop_us
from designer.resilience.failover.options import failovers_of
from designer.resilience.failover.pending_timeout import pending_limit_ms
from designer.resilience.failover.resync import saving_us


class RepeatedFailover(Struct, frozen=True):
    """Repeated failovers caused by a faulty additional resource: the final node, and when the VM runs again."""

    option: FailoverOption
    runs_us: int


def keeps_down(case: Case, vm: VirtualMachine) -> str | None:
    """Return the name of the faulty resource that keeps the VM offline, or None."""
    breakage = _broken(case, vm)
    if breakage is None:
        return None
    chain, broken = breakage
    if VM in chain.left_standing(frozenset(chain.keys) - set(broken)):
        return None
    key = next(key for key in chain.upwards if key in broken)
    return chain.name_of(key)


def repeated_failover(case: Case, vm: VirtualMachine, ways: tuple[FailoverOption, ...]) -> RepeatedFailover | None:
    """Follow the failovers that a faulty additional resource causes for a running VM; None if the group stays.

    ``ways`` are the group's options from its current node, including that node. Untried nodes come first. Once the
    failover threshold is reached, the resource is left failed.
    """
    breakage = _broken(case, vm)
    group = case.design.group_of(vm.id)
    home = case.before.node_of(vm.id)
    if breakage is None or group is None or home is None:
        return None
    chain, broken = breakage
    key = next(key for key in chain.upwards if key in broken)
    open_ways = tuple(way for way in ways if way.effort < FailoverKind.MANUAL_SWAP)
    if chain.settings[key].restart_action is not RestartAction.FAIL_OVER:
        return None
    passed, tried, here = _until_failover_ms(case, chain, key, broken) * US_PER_MS, [home], home
    last: RepeatedFailover | None = None
    for _ in range(failovers_of(case.design, vm)):
        others = [way for way in open_ways if way.node != here]
        option = next((way for way in others if way.node not in tried), next(iter(others), None))
        if option is None:
            break
        crosses = case.design.node(option.node).site != case.design.node(here).site
        passed += _move_us(case, vm, chain, broken, crosses=crosses)
        last = RepeatedFailover(option, passed)
        passed += _after_vm_ms(chain) * US_PER_MS
        here = option.node
        tried.append(here)
    return last


def _broken(case: Case, vm: VirtualMachine) -> tuple[Chain, tuple[str, ...]] | None:
    group = case.design.group_of(vm.id)
    if group is None or not case.down.resources:
        return None
    named = (resource.partition("/") for resource in sorted(case.down.resources))
    chain = group_chain(case.design, group)
    keys = tuple(WORDS.get(name, name) for owner, _, name in named if owner == group.id)
    broken = tuple(key for key in keys if key in chain.keys)
    return (chain, broken) if broken else None


def _until_failover_ms(case: Case, chain: Chain, key: str, broken: tuple[str, ...]) -> int:
    """Return the time for the next poll and the allowed restarts, each including the dependents that are down."""
    settings = chain.settings[key]
    up = chain.left_standing(frozenset(chain.keys) - set(broken))
    attempt = sum(further.online_ms for name, further in chain.further.items() if name not in up)
    poll = min(settings.looks_alive_ms, settings.is_alive_ms)
    if key == ENABLER:
        restart = min(case.design.cluster.timings.local_restart_ms, pending_limit_ms(settings))
        return poll + settings.restart_threshold * restart
    return poll + settings.restart_threshold * (settings.restart_delay_ms + attempt)


def _move_us(case: Case, vm: VirtualMachine, chain: Chain, broken: tuple[str, ...], *, crosses: bool) -> int:
    """Return the time of one failover: save the VM, take the group offline, move it, and restore the VM."""
    timings = case.design.cluster.timings
    up = chain.left_standing(frozenset(chain.keys) - set(broken))
    node = case.design.node(vm.node)
    held = next(share.assigned_mib for share in share_out(node, case.design.vms_on(node.id)) if share.vm == vm.id)
    transfer = -(-held * US_PER_S // timings.save_rate_mib_s)
    before_vm = chain.upwards[: chain.upwards.index(VM)]
    fixed = sum(further.offline_ms for name, further in chain.further.items() if name in up)
    fixed += sum(further.online_ms for name, further in chain.further.items() if name in before_vm)
    fixed += timings.disk_online_ms + (timings.config_online_ms if CONFIGURATION in chain.keys else 0)
    fixed += timings.takeover_link_up_ms if crosses and DISK in chain.keys else 0
    if not vm.is_vm:
        return (fixed + start_ms(case.design, vm)) * US_PER_MS + stop_us(case.design, vm)
    return fixed * US_PER_MS + saving_us(case.design, vm, held) + transfer


def _after_vm_ms(chain: Chain) -> int:
    """Return the online time of the resources that start after the VM, including the faulty one."""
    after = chain.upwards[chain.upwards.index(VM) + 1 :]
    return sum(chain.further[key].online_ms for key in after)
