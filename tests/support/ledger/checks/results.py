"""The result of an action, and its brief line. Both say what that action did, and how things stand at its end.

Where actions overlap, something can follow from two of them. A result then *must* say what is surely its own, and
*may* say what it has a part in.
"""

from collections.abc import Callable, Iterable
from copy import replace
from operator import attrgetter
from typing import NamedTuple

from tests.support.ledger import aims, readings
from tests.support.ledger.blame import Listing
from tests.support.ledger.checks.isolated_copies import breaks_of_test_us
from tests.support.ledger.claims import IN_CAPTIONS, IN_RESULTS, Claim, Place, checks
from tests.support.ledger.ledger import Ledger, Span
from tests.support.ledger.phrases import amount_of, expect, reads_as

_OUTAGES, _MOVES = attrgetter("outages"), attrgetter("moves")


class Share(NamedTuple):
    must: list[Span]
    may: list[Span]

    def where(self, test: Callable[[Span], object]) -> Share:
        return Share([span for span in self.must if test(span)], [span for span in self.may if test(span)])

    def __str__(self) -> str:
        must, may = sorted(_subjects(self.must)), sorted(_subjects(self.may))
        return f"its own are {must}" if must == may else f"its own are {must}, or at most {may}"


def _subjects(spans: Iterable[Span]) -> set[str]:
    return {span.subject for span in spans}


def _company(claim: Claim) -> set[int]:
    """Return the other actions that are under way meanwhile."""
    others = {other.number for turn in claim.turns for other in claim.ledger.others_under_way(turn)}
    return others.difference(claim.passage.numbers)


def _share(claim: Claim, listing: Listing) -> Share:
    """Return the action's share of the spans that end while it is under way."""
    spans = [span for span in listing(claim.ledger) if claim.passage.first < span.end <= claim.last]
    company, own = _company(claim), set(claim.passage.numbers)
    if not company:
        return Share(spans, spans)
    share = Share([], [])
    for span in spans:
        causes = claim.blame.causes(span, listing)
        if causes <= own:
            share.must.append(span)
        if causes & own or not causes & company or (listing is _OUTAGES and _has_part_in(claim, span)):
            share.may.append(span)
    return share


def _has_part_in(claim: Claim, outage: Span) -> bool:
    """Whether the action crashes or moves the VM in another's outage, or is a recovery that helps to end it."""
    is_aimed_at = any(turn.action.target == f"vm:{outage.subject}" for turn in claim.turns)
    if is_aimed_at or any(map(outage.overlaps, _share(claim, _MOVES).may)):
        return True
    crashes = _share(claim, attrgetter("crashes")).may
    if any(crash.subject == outage.subject and outage.holds_in(crash.first) for crash in crashes):
        return True
    recoveries = (
        turn
        for turn in claim.turns
        if turn.action.kind in {"repair", "start", "failover", "resume", "clear-quarantine", "restore"}
    )
    return any(claim.blame.changes_end(turn, outage) for turn in recoveries)


def _outages(claim: Claim) -> Share:
    """Return the action's outages. Those of backup tiers need not count where they are told apart."""
    share = _share(claim, _OUTAGES)
    if not claim.passage.says("off as planned"):
        return share
    return Share([span for span in share.must if span.subject not in claim.ledger.backup_vms], share.may)


def _restarts(claim: Claim) -> Share:
    """Return the outages in which a VM boots during the action, even if it does not come to serve."""
    ledger, share = claim.ledger, _share(claim, _OUTAGES)
    boots = [boot for boot in ledger.boots if claim.passage.first < boot.first <= claim.last]
    lasting = [outage for outage in ledger.outages if outage.holds_in(claim.last)]
    return Share(share.must, share.may + lasting).where(lambda outage: any(map(outage.overlaps, boots)))


def _expect_vms(claim: Claim, key: str, share: Share) -> None:
    vms = claim.listed(key, "vms")
    expect(vms.count and vms.is_between(_subjects(share.must), _subjects(share.may)), str(share))


def _expect_longest(claim: Claim, share: Share) -> None:
    least_us = max((span.length_us for span in share.must), default=0)
    claim.expect_time(*(span.length_us for span in share.may if span.length_us >= least_us))


def _down(claim: Claim) -> set[str]:
    ledger = claim.ledger
    return (
        ledger.homes.keys() - ledger.serving(claim.last) - ledger.shut_down(claim.last) - ledger.never_ran(claim.last)
    )


@checks(IN_RESULTS, "Refused: {reason}.", "Refused: {reason}")
def refused(claim: Claim) -> None:
    for turn in claim.turns:
        expect(claim.ledger.is_refused(turn), "the action was accepted")
        expect(claim.ledger.is_unchanged_by(turn.first + 1), "the refusal has changed something")
    turn = claim.turns[0]
    claim.check_reason(claim["reason"], turn.action.target, turn.first + 1)


@checks(IN_RESULTS, "Settled after {time}.")
def settled_after(claim: Claim) -> None:
    _expect_end(claim, {claim.ledger.times_us[claim.last]})


def _expect_end(claim: Claim, ends_us: set[int]) -> None:
    """Expect the time until one of these ends. If its last step is one, a timeout may still run out without a step."""
    start_us = claim.turns[0].start_us
    if any(reads_as(claim["time"], end_us - start_us) for end_us in ends_us):
        return
    if claim.ledger.times_us[claim.last] in ends_us:
        ends_us = {*ends_us, claim.blame.settled_us(claim.turns[-1])}
    claim.expect_time(*(end_us - start_us for end_us in ends_us))


@checks(IN_RESULTS, "Took {time}.")
def took(claim: Claim) -> None:
    ledger = claim.ledger
    expect(not _is_only_move_broken_off(claim), "it was cut short")
    expect(all(aims.target_lost_us(ledger, turn) is None for turn in claim.turns), "its target failed on the way")
    expect(not _late_rejections(claim), "it was given up")
    if len(claim.turns) == 1 and (end_us := claim.blame.undisturbed_end_us(claim.turns[0])) is not None:
        _expect_end(claim, {end_us})
        return
    # Another action has a part in its course. It lasts at least until its own moves have ended.
    moves = _share(claim, _MOVES)
    least_us = max(claim.blame.least_end_us(claim.turns[0]), *(move.end_us for move in moves.must), 0)
    most_us = ledger.times_us[claim.last]
    if moves.may and all(map(ledger.has_arrived, moves.may)) and _only_moves_vms(claim):
        most_us = max(move.end_us for move in moves.may)
    times_us = ledger.times_us[claim.passage.first + 1 : claim.last + 1]
    _expect_end(claim, {time_us for time_us in times_us if least_us <= time_us <= most_us})


def _late_rejections(claim: Claim) -> list[int]:
    """Return the steps at which the storage gives up a promotion that it had accepted."""
    turn, ledger = claim.turns[0], claim.ledger
    if not turn.action.target.startswith("promote:") or "+" in turn.action.target:
        return []
    own = (index for index in claim.steps("operation-rejected") if f":{ledger.subjects[index]}/" in turn.action.target)
    return [index for index in own if ledger.times_us[index] > turn.start_us]


def _is_only_move_broken_off(claim: Claim) -> bool:
    """Whether the action moves one VM, and that got past its prechecks without arriving."""
    ledger, (turn, *others) = claim.ledger, claim.turns
    if others or turn.action.kind not in aims.MOVES_OF_ONE_VM:
        return False
    own = [move for move in _share(claim, _MOVES).must if move.subject == turn.action.target]
    if not own or any(map(ledger.has_arrived, own)):
        return False
    task = ledger.states[own[-1].end - 1].procedure_of(turn.action.target)
    return task is not None and task.phase not in {None, "pre-check"}


@checks(IN_RESULTS, "cut short after {time}")
def cut_short(claim: Claim) -> None:
    ledger, turn = claim.ledger, claim.turns[0]
    if turn.action.kind in aims.MOVING:
        expect(any(aims.has_left_something(ledger, each) for each in claim.turns), "it left nothing behind")
        ends_us = _last_ends_of_moves_us(claim)
    elif turn.action.kind == "test-failover":
        ends_us = breaks_of_test_us(ledger, turn.first, claim.last)
    elif lost_us := {aims.target_lost_us(ledger, each) for each in claim.turns} - {None}:
        ends_us = lost_us
    else:
        others = claim.ledger.others_under_way(turn)
        expect(others, "nothing has disturbed it")
        broken = (*ledger.spans(readings.work), *ledger.crashes)
        ends_us = {span.end_us for span in broken if min(other.first for other in others) < span.end <= claim.last}
        ends_us.update(
            ledger.times_us[index]
            for index in (*claim.steps("restart-aborted", "restore-aborted"), *_late_rejections(claim))
        )
        ends_us = {end_us for end_us in ends_us if end_us >= claim.blame.least_end_us(turn)}
    claim.expect_time(*(end_us - turn.start_us for end_us in ends_us))


def _last_ends_of_moves_us(claim: Claim) -> set[int]:
    """Return when the last of the action's moves has arrived, was rolled back or was given up.

    There are several times only if a move or its refusal can be that of another action.
    """
    ledger, moves = claim.ledger, _share(claim, _MOVES)
    mishaps = claim.steps(*aims.REFUSALS, "move-failed", "move-aborted")
    if all(turn.action.kind in aims.MOVES_OF_ONE_VM for turn in claim.turns):
        targets = {turn.action.target for turn in claim.turns}
        moves = moves.where(lambda move: move.subject in targets)
        mishaps = [index for index in mishaps if ledger.subjects[index] in targets]
    must_us = {_given_up_us(ledger, move) for move in moves.must}
    may_us = {_given_up_us(ledger, move) for move in moves.may}
    may_us.update(ledger.times_us[index] for index in mishaps)
    is_alone_in_moving = all(ledger.turns[other].action.kind in {"fail", "cancel"} for other in _company(claim))
    if is_alone_in_moving:
        must_us.update(ledger.times_us[index] for index in mishaps if ledger.kinds[index] == "move-cancelled")
    return {end_us for end_us in may_us if end_us >= max(must_us, default=0)}


def _given_up_us(ledger: Ledger, move: Span) -> int:
    """Return when a move is over. That is after its rollback, but before the boot of a VM that was turned back."""
    for rollback in ledger.spans(readings.rollbacks):
        if (rollback.subject, rollback.first) == (move.subject, move.end):
            return rollback.end_us
    failures = ledger.steps_of_kind("move-failed", after=move.first, until=move.end)
    return next((ledger.times_us[index] for index in failures if ledger.subjects[index] == move.subject), move.end_us)


def _only_moves_vms(claim: Claim) -> bool:
    """Whether the action is over with its last move, because it has nothing else to do or to give up."""
    is_move = all(turn.action.kind in {*aims.MOVES_OF_ONE_VM, "drain"} for turn in claim.turns)
    return is_move and not any(aims.has_left_something(claim.ledger, turn) for turn in claim.turns)


def _expect_moved(claim: Claim, key: str, *, names_all: bool) -> None:
    """A brief line may leave the volumes out beside VMs."""
    share = _share(claim, _MOVES).where(claim.ledger.has_arrived)
    for collection in ("vms", "luns"):
        own = share.where(lambda move, of_vms=collection == "vms": (move.subject in claim.ledger.homes) == of_vms)
        said = claim.listed(key, collection)
        if said.count or names_all or collection == "vms":
            expect(said.is_between(_subjects(own.must), _subjects(own.may)), str(own))


@checks(IN_RESULTS, "Moved: {what}.")
def moved(claim: Claim) -> None:
    _expect_moved(claim, "what", names_all=True)


@checks(IN_RESULTS, "Moved {what}")
def moved_briefly(claim: Claim) -> None:
    _expect_moved(claim, "what", names_all=False)


@checks(IN_RESULTS, "Moved {what} in {time}")
def moved_in(claim: Claim) -> None:
    _expect_moved(claim, "what", names_all=False)
    took(claim)


@checks(IN_RESULTS, "Moved {moved}; {what} could not move")
def partly_moved(claim: Claim) -> None:
    _expect_moved(claim, "moved", names_all=False)
    not_moved(claim)


def _stayed(claim: Claim) -> tuple[set[str], set[str]]:
    """Return the VMs that surely have stayed behind, and the VMs and volumes that may have."""
    ledger = claim.ledger
    wanted = {vm_id for turn in claim.turns for vm_id in aims.to_move(ledger, turn.action, turn.first)}
    surely = (wanted & ledger.serving(claim.passage.first)) - aims.arrived(ledger, claim.passage.first, claim.last)
    everything = {*ledger.homes, *(lun.id for lun in ledger.design.luns)}
    possibly = everything - _subjects(_share(claim, _MOVES).where(ledger.has_arrived).must)
    return set() if _company(claim) else surely, possibly


@checks(IN_RESULTS, "Not moved: {what}")
def not_moved(claim: Claim) -> None:
    surely, possibly = _stayed(claim)
    vms, volumes = claim.listed("what", "vms"), claim.listed("what", "luns")
    expect(any(aims.has_left_something(claim.ledger, turn) for turn in claim.turns), "nothing stayed behind")
    expect(vms.is_between(surely, possibly & claim.ledger.homes.keys()), f"{sorted(surely)} stayed")
    expect(volumes.is_between((), possibly - claim.ledger.homes.keys()), "the volumes have moved")


@checks(IN_RESULTS, "Not moved either: {names}.")
def not_moved_either(claim: Claim) -> None:
    surely, possibly = _stayed(claim)
    vms, volumes = claim.listed("names", "vms"), claim.listed("names", "luns")
    expect(vms.named | volumes.named <= possibly, f"only {sorted(possibly)} have not moved")
    expect(vms.count + volumes.count + 1 >= len(surely), f"{sorted(surely)} stayed")


@checks((*IN_RESULTS, Place.ENDING), "{vm} goes down with {node}")
def crashed_on_its_way(claim: Claim) -> None:
    ledger, vm_id, node_id = claim.ledger, claim.id_of("vm", "vms"), claim.id_of("node", "nodes")
    states = ledger.states[: claim.last + 1]
    on_node = (state for state in states if state.vm(vm_id).node == node_id)
    expect(any(state.node(node_id).condition == "down" for state in on_node), "it was not there when that failed")


@checks(IN_RESULTS, "There was nothing to move.", "Nothing to move")
def nothing_to_move(claim: Claim) -> None:
    ledger, (turn,) = claim.ledger, claim.turns
    expect(not _share(claim, _MOVES).must, "it has moved something")
    left = aims.to_move(ledger, turn.action, turn.first) & aims.to_move(ledger, turn.action, turn.last)
    if turn.action.kind == "failback":
        left |= aims.switched_volumes(ledger, turn.first).keys() & aims.switched_volumes(ledger, turn.last).keys()
    expect(not left, f"{sorted(left)} were to move")


@checks(IN_CAPTIONS, "There was nothing to move.")
def caption_has_nothing_to_move(claim: Claim) -> None:
    begun = (turn for turn in claim.ledger.turns if claim.passage.first <= turn.first < claim.last)
    turn = next((turn for turn in begun if turn.action.kind in {"drain", "evacuate", "failback"}), None)
    expect(turn, "no such action begins")
    result = replace(claim.passage, first=turn.first, last=turn.last, numbers=(turn.number,))
    nothing_to_move(replace(claim, passage=result))


@checks(IN_RESULTS, "Restarted: {what}.")
def restarted(claim: Claim) -> None:
    _expect_vms(claim, "what", _restarts(claim))


@checks(IN_RESULTS, "Started: {what}.")
def started(claim: Claim) -> None:
    ledger, restarts = claim.ledger, _restarts(claim)
    boots = (boot for boot in ledger.boots if claim.passage.first < boot.first <= claim.last)
    first_boots = [boot for boot in boots if boot.subject in ledger.never_ran(boot.first)]
    _expect_vms(claim, "what", Share(restarts.must, restarts.may + first_boots))


@checks(IN_RESULTS, "Outage of {what}: up to {time}", "{what} back after an outage of up to {time}")
def outage_of(claim: Claim) -> None:
    outages = _outages(claim)
    # VMs that did not restart can be left to "other VMs pause".
    share = Share(outages.where(claim.ledger.has_boot).must, outages.may)
    _expect_vms(claim, "what", share)
    if claim.listed("what", "vms").count < len(_subjects(outages.may)):
        share = share.where(claim.ledger.has_boot)
    _expect_longest(claim, share)


@checks(IN_RESULTS, "Longest outage: {time}.", "outage of {time}")
def longest_outage(claim: Claim) -> None:
    _expect_longest(claim, _outages(claim))


@checks(IN_RESULTS, "Longest pause: {time}.", "pause of {time}")
def longest_pause(claim: Claim) -> None:
    outages = _outages(claim)
    expect(not outages.where(claim.ledger.has_boot).must, "a VM has restarted")
    _expect_longest(claim, outages.where(lambda outage: not claim.ledger.has_boot(outage)))


@checks(IN_RESULTS, "other VMs pause for up to {time}")
def others_pause(claim: Claim) -> None:
    outages = _outages(claim)
    restarted_vms = _subjects(outages.where(claim.ledger.has_boot).may)
    pauses = outages.where(lambda outage: not claim.ledger.has_boot(outage))
    must = [pause for pause in pauses.must if pause.subject not in restarted_vms and pause.first > claim.passage.first]
    _expect_longest(claim, Share(must, pauses.may))


def _io_pauses(claim: Claim) -> Share:
    return _share(claim, attrgetter("io_pauses"))


@checks(IN_RESULTS, "Longest I/O pause: {time}.", "I/O pauses for {time}")
def longest_io_pause(claim: Claim) -> None:
    _expect_longest(claim, _io_pauses(claim))


@checks(IN_RESULTS, "No outage.", "No interruption")
def no_outage(claim: Claim) -> None:
    _expect_no_own_outage(claim)
    expect(not _down(claim), f"{sorted(_down(claim))} are down")


@checks(IN_RESULTS, "No further outage.", "No further interruption")
def no_further_outage(claim: Claim) -> None:
    _expect_no_own_outage(claim)
    expect(_down(claim), "no VM is down")
    expect(not _left_down(claim).must, f"VMs stay down: {_left_down(claim)}")


def _expect_no_own_outage(claim: Claim) -> None:
    outages = _share(claim, _OUTAGES).where(lambda outage: outage.length_us)
    expect(not outages.must, f"VMs were interrupted: {outages}")
    crashes = _share(claim, attrgetter("crashes"))
    expect(not crashes.must, f"VMs have crashed: {crashes}")
    expect(not _io_pauses(claim).must, "I/O has paused")


@checks(IN_RESULTS, "No interruption; takes {time}")
def no_interruption_in(claim: Claim) -> None:
    no_outage(claim)
    took(claim)


def _left_down(claim: Claim) -> Share:
    """Return the action's share of the outages that outlast it.

    It has a part in another's outage if it waits it out, tries to end it, or is a failure without which the VM would
    run again.
    """
    ledger, own, company = claim.ledger, set(claim.passage.numbers), _company(claim)
    kind, down_ids = claim.turns[0].action.kind, _down(claim)
    crashed = _subjects(_share(claim, attrgetter("crashes")).may)
    share = Share([], [])
    for outage in ledger.outages:
        if outage.subject not in down_ids or not outage.holds_in(claim.last):
            continue
        is_new = outage.first > claim.passage.first
        causes = claim.blame.causes(outage, _OUTAGES) if is_new and company else own if is_new else set()
        is_aimed_at = kind in {"wait", "repair", "start", "failover", "resume", "clear-quarantine", "restore"}
        is_hindered = kind == "fail" and company and outage.subject not in claim.blame.down_without(claim.turns[0])
        if is_new and causes <= own:
            share.must.append(outage)
        is_caused = is_new and (causes & own or not causes & company)
        if is_caused or is_aimed_at or is_hindered or outage.subject in crashed:
            share.may.append(outage)
    return share


@checks(IN_RESULTS, "Down: {names}.", "{what} still down")
def down(claim: Claim) -> None:
    share = _left_down(claim)
    if claim.passage.says("off as planned"):
        share = Share([outage for outage in share.must if outage.subject not in claim.ledger.backup_vms], share.may)
    _expect_vms(claim, "names" if claim.has("names") else "what", share)


@checks(IN_RESULTS, "Shut down as planned: {names}.", "Off as planned: {what}")
def shut_down(claim: Claim) -> None:
    asked = {turn.action.target for turn in claim.turns if turn.action.kind == "shutdown"}
    asked.difference_update(turn.action.target for turn in claim.turns if claim.ledger.is_refused(turn))
    claim.expect_names(
        "names" if claim.has("names") else "what", "vms", asked & claim.ledger.shut_down_cleanly(claim.last)
    )


@checks(IN_RESULTS, "{vms} off as planned")
def off_as_planned(claim: Claim) -> None:
    share = _left_down(claim).where(lambda outage: outage.subject in claim.ledger.backup_vms)
    _expect_vms(claim, "vms", Share([] if claim.passage.says("Down: ", "{what} still down") else share.must, share.may))


@checks(IN_RESULTS, "{vms} back after {time} off as planned")
def back_from_planned_off(claim: Claim) -> None:
    outages = _share(claim, _OUTAGES).where(lambda outage: outage.subject in claim.ledger.backup_vms)
    _expect_vms(claim, "vms", Share([], outages.may))
    _expect_longest(claim, Share([], outages.may))


def _losses(claim: Claim) -> Share:
    """A failure or a promotion has a part in a loss even if it takes a later action to bring that about."""
    share = _share(claim, attrgetter("losses"))
    action = claim.turns[0].action
    if action.kind != "fail" and "promote:" not in action.target:
        return share
    return Share(share.must, [loss for loss in claim.ledger.losses if claim.passage.first < loss.first <= claim.last])


@checks(IN_RESULTS, "Changes are lost", "{fact}; changes are lost")
def changes_are_lost(claim: Claim) -> None:
    expect(_losses(claim).may, "it has lost no changes")
    if claim.has("fact"):
        claim.check_part("fact")


@checks(IN_RESULTS, "Up to {time} of changes are lost.")
def lost_up_to(claim: Claim) -> None:
    losses = _losses(claim)
    expect(all(loss.value is not None for loss in losses.must), "the loss has no bound")
    least_us = max((loss.value for loss in losses.must), default=0)
    claim.expect_time(*(loss.value for loss in losses.may if (loss.value or 0) >= least_us))
    expect(amount_of(claim["time"]), "nothing is lost")


@checks(IN_RESULTS, "The link never kept up, so the data loss has no bound.")
def unbounded_loss(claim: Claim) -> None:
    expect(any(loss.value is None for loss in _losses(claim).may), "the loss has a bound")
