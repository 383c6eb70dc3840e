"""Plays a story, and returns all that the program says of it and that the ledger does not bear out."""

from collections.abc import Iterator, Sequence
from random import Random
from typing import NamedTuple

from tests.support.ledger import readings
from tests.support.ledger.blame import Blame
from tests.support.ledger.checks import (  # noqa: F401 - they register their checks
    after_repair,
    backup,
    closeup,
    ending,
    equipment,
    guests,
    isolated_copies,
    quorum,
    quoted,
    reasons,
    results,
    slow_links,
    status,
    storage,
)
from tests.support.ledger.claims import Claim, Memory, Passage, Place, UnknownTemplateError, check_claim
from tests.support.ledger.clients import misjudged_vms
from tests.support.ledger.forecasts import faults_of_forecast
from tests.support.ledger.ledger import Ledger
from tests.support.ledger.omissions import excess_in_film, omitted_in_ending
from tests.support.ledger.passages import final_figures, forecasts_after, passages_of
from tests.support.ledger.phrases import UntrueError, seconds
from tests.support.ledger.stories import Story


class Finding(NamedTuple):
    """Findings of one ``kind`` are about the same template at the same place, or the same omission."""

    kind: str
    said: str
    truth: str

    def __str__(self) -> str:
        return f"[{self.kind}] “{self.said}”, but {self.truth}"


def findings_in(story: Story) -> list[Finding]:
    timeline = story.play()
    ledger = Ledger(story.design, timeline)
    passages = list(passages_of(story.design, timeline))
    captions = [passage for passage in passages if passage.place is Place.CAPTION]
    findings = [*_untrue_statements(ledger, passages), *_mistimed(ledger, captions)]
    for passage in passages:
        if ".." in str(passage):
            findings.append(Finding(f"{passage.place} has two full stops", str(passage), "one is enough"))
        if passage.place is Place.ENDING:
            omitted = omitted_in_ending(ledger, passage)
            findings += (Finding(f"ending omits {kind}", str(passage), truth) for kind, truth in omitted)
    findings += (Finding(f"film has {kind}", "", extent) for kind, extent in excess_in_film(ledger, captions))
    findings += (Finding(kind, "", truth) for kind, truth in misjudged_vms(ledger))
    findings += _wrong_figures(ledger, final_figures(story.design, timeline))
    return list(dict.fromkeys(findings))


def findings_in_forecasts(story: Story, most: int | None = None) -> list[Finding]:
    """Judge the forecasts at the story's end. Each takes a run of its own, so ``most`` can limit them."""
    findings = []
    for forecast in forecasts_after(story.simulation(), most, Random(story.command)):
        said = f"if {forecast.event} fails: {forecast.recovery}, {forecast.down_count} down"
        faults = faults_of_forecast(story.simulation(), forecast)
        findings += (Finding(f"forecast {kind}", said, truth) for kind, truth in faults)
    return findings


def _untrue_statements(ledger: Ledger, passages: Sequence[Passage]) -> Iterator[Finding]:
    blame, memory = Blame(ledger), Memory()
    for passage in passages:
        memory.topic = []
        for sentence in passage.sentences:
            claim = Claim(sentence, passage, ledger, blame, memory)
            try:
                check_claim(claim, passage.place)
            except UnknownTemplateError as error:
                yield Finding(str(error), _quoted(claim), "it is unchecked")
            except UntrueError as error:
                yield Finding(f"{passage.place}: {sentence.text}", _quoted(claim), str(error))
        memory.shown_us = passage.time_us
    for event, claim in memory.expected.items():
        if event not in memory.narrated:
            yield Finding(f"caption counts too few: {claim.message.text}", _quoted(claim), f"{event.subject} does too")


def _quoted(claim: Claim) -> str:
    passage = claim.passage
    if passage.place is Place.CAPTION:
        return f"{claim.message} (at {seconds(passage.time_us)})"
    commands = "; ".join(turn.action.command for turn in claim.turns)
    return f"{claim.message} (of {commands})" if commands else str(claim.message)


def _mistimed(ledger: Ledger, captions: Sequence[Passage]) -> Iterator[Finding]:
    """Yield the captions whose time goes back, or lies outside their steps."""
    times_us, shown_us = (*ledger.times_us, ledger.end_us), 0
    for caption in captions:
        if not max(shown_us, times_us[caption.first]) <= caption.time_us <= times_us[caption.last + 1]:
            yield Finding("caption at a wrong time", str(caption.title), f"it is not at {seconds(caption.time_us)}")
        shown_us = caption.time_us


def _wrong_figures(ledger: Ledger, figures: dict[str, object]) -> Iterator[Finding]:
    end = ledger.states[-1]
    hosts = {vm.node for vm in end.vms}
    stopped = {node_id for nodes in status.clusters_without_quorum(ledger, ledger.last) for node_id in nodes}
    truths = {
        "not running": set(readings.not_serving(end)),
        "away": ledger.away(ledger.last),
        "has quorum": bool(hosts - stopped),
        "has lost data": bool(ledger.lasting_losses),
    }
    for name, truth in truths.items():
        if figures[name] != truth:
            yield Finding(f"status: {name}", str(figures[name]), f"it is {truth}")
