"""Finds actions by the words of their names: a verb, a VM, a node, or the length of a wait."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from heapq import nsmallest
from operator import itemgetter

from designer.app.modes.simulate.operating.choices import Choice, StateChoices
from designer.app.modes.simulate.operating.wording import FAIL, verb_of
from designer.app.services.context import AppContext
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in
from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.state import CLUSTER
from designer.engine.sequence.rules import USUAL_WAIT_MS
from designer.engine.status.run_kind import recovery_step
from designer.model.array import Array, LunPair
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.scenario import LONGEST_MS, Action, ActionKind
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.action_targets import RESTORE_ALL
from designer.resilience.cluster.fault_syntax import LossKind

_MOST_SEARCHED = 12
"""How many VMs, and how many volumes, a search looks at: those whose names fit best. Each has an action per node."""
_TIME = re.compile(r"(?:^|\s)(?P<number>\d{1,11}(?:[.,]\d{1,6})?)\s*(?P<unit>[a-z]*)\s*$", re.ASCII)
_WORD = re.compile(r"\w+")
_MS_PER_UNIT = {"ms": 1, "m": 60_000, "h": 3_600_000, "s": 1000, "d": 86_400_000}
"""Milliseconds by the first letters of a unit, which English and Czech share."""
_USUAL_UNITS = ("m", "h", "s")

_Entry = tuple[Choice, str]
"""A choice, and the folded text in which it is searched."""


def _folded(text: str) -> str:
    """Drop case and accents, so that "kolin" finds Kolín."""
    letters = unicodedata.normalize("NFKD", text.casefold())
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


class ActionSearch:
    """Searches the choices of one state. An element's choices are worked out when a search first reaches it."""

    def __init__(self, context: AppContext, choices: StateChoices, suggested: Action | None) -> None:
        self._context, self._choices = context, choices
        self._suggested = [] if suggested is None else [self._entry(choices.plain(suggested))]
        self._entries: dict[str, list[_Entry]] = {}
        design = choices.design
        self._vm_names = {vm.id: _folded(vm.name) for vm in design.vms}
        self._volume_names = {lun.id: _folded(lun.name) for lun in design.luns}
        self._stopped = {vm.id for vm in choices.state.vms if not is_powered_on(choices.state, vm)}
        self.is_partial = max(len(design.vms), len(design.luns)) > _MOST_SEARCHED
        """Whether a VM or a volume may be found only by its name."""

    def matches(self, query: str) -> Iterator[Choice]:
        """Yield the choices whose text contains every word of the query, the likeliest first."""
        words = _folded(query).split()
        yield from self._typed_waits(" ".join(words))
        seen = set()
        for choice, text in self._candidates(words):
            key = choice.action.command, choice.degrades
            if key not in seen and all(word in text for word in words):
                seen.add(key)
                yield choice

    def _candidates(self, words: Sequence[str]) -> Iterator[_Entry]:
        named = self._named_exactly(words)
        yield from self._titled_exactly(words)
        yield from self._suggested
        yield from (entry for entry in self._equipment if entry[0].action.kind is ActionKind.REPAIR)
        if not any(word[0].isdigit() for word in words):
            yield self._entry(self._wait(USUAL_WAIT_MS))
        for element_id in named:
            yield from self._entries_of(element_id)
        yield from (entry for entry in self._equipment if entry[0].what is None)
        yield from self._equipment
        for names in (self._vm_names, self._volume_names):
            for element_id in self._best_named(names, words):
                yield from self._entries_of(element_id)
        yield from self._combined
        if words:  # a design without a test failover or a backup has no menu entry for it, but says why when asked
            yield self._entry(self._choices.plain(Action(kind=ActionKind.TEST_FAILOVER)))
            yield self._entry(self._choices.plain(RESTORE_ALL))

    def _titled_exactly(self, words: Sequence[str]) -> list[_Entry]:
        """Return the choices whose title has the whole words that follow the verb, the shortest title first.

        So "repair P1" means P1 alone, even if the suggestion repairs the witness too, and "fail Array S" not Array P.
        """
        names = _WORD.findall(" ".join(words[1:]))
        if not names:
            return []
        titled = ((_WORD.findall(_folded(self._context.text(entry[0].title))), entry) for entry in self._equipment)
        fitting = [(len(title), entry) for title, entry in titled if set(names) <= set(title[1:])]
        return [entry for _, entry in sorted(fitting, key=itemgetter(0))]

    def _named_exactly(self, words: Sequence[str]) -> list[str]:
        """Return the VMs whose whole name is one of the words, so that "db" finds the VM "db" before "erp-db"."""
        return [vm_id for vm_id, name in self._vm_names.items() if name in words][:_MOST_SEARCHED]

    def _best_named(self, names: dict[str, str], words: Sequence[str]) -> list[str]:
        """Return the ids of the elements whose names match the most letters of the words.

        Among equals, a VM that does not run comes first, so that "start" finds it.
        """

        def rank(element_id: str) -> tuple[int, bool]:
            letters = sum(len(word) for word in words if word in names[element_id])
            return -letters, element_id not in self._stopped

        return nsmallest(_MOST_SEARCHED, names, key=rank)

    @cached_property
    def _equipment(self) -> list[_Entry]:
        design = self._choices.design
        arbiters = [part for part in (design.witness, design.mediator) if part is not None]
        elements = (*design.nodes, *design.sites, *design.arrays, *arbiters, *design.links(), *design.switches)
        element_ids = (CLUSTER, *(element.id for element in elements))
        return [entry for element_id in element_ids for entry in self._entries_of(element_id)]

    @cached_property
    def _combined(self) -> list[_Entry]:
        return [self._entry(choice) for choice in self._choices.combined()]

    def _entries_of(self, element_id: str) -> list[_Entry]:
        if element_id not in self._entries:
            choices = (*self._choices.planned(element_id), *self._choices.faults((element_id,)))
            words = self._words_of(element_id)
            self._entries[element_id] = [self._entry(choice, words) for choice in choices]
        return self._entries[element_id]

    def _words_of(self, element_id: str) -> str:
        """Return what the picture and the menus call an element beside its name, such as a site's town."""
        words: tuple[Message | str, ...] = ()
        match self._choices.design.find(element_id):
            case Site() as site:
                words = msg("Sites"), site.place, phrase_of_choice(site.role)
            case Node():
                words = msg("Servers"), msg_in("search words", "servers hosts")
            case Array() as array:
                words = msg("Storage"), msg_in("search words", "arrays"), array.model
            case NetworkLink():
                words = msg("Links"), "LAN"
            case ReplicationLink():
                words = msg("Links"), msg("Replication")
            case VirtualMachine():
                words = msg("Virtual machines"), msg_in("status", "VMs")
            case LunPair():
                words = (msg("Volumes"),)
        return " ".join(map(self._context.text, words))

    def _entry(self, choice: Choice, words: str = "") -> _Entry:
        verb = verb_of(choice) if choice.what is None else FAIL
        if recovery_step(choice.action) is LossKind.FAILOVER:
            verb = msg_in("search words", "unplanned failover")
        if choice.action.kind is ActionKind.PLANNED_FAILOVER:
            words += " " + self._context.text(msg_in("search words", "fail back failback"))
        return choice, _folded(f"{self._context.text(choice.title)} {self._context.text(verb)} {words}")

    def _typed_waits(self, query: str) -> Iterator[Choice]:
        """Yield the waits that a query such as "wait 8 h" or "8h" asks for.

        After "wait", a number without a unit is offered in minutes, hours and seconds.
        """
        time = _TIME.search(query)
        if time is None:
            return
        verbs = query[: time.start()].split()
        wait_text = self._entry(self._wait(USUAL_WAIT_MS))[1]
        if not all(verb in wait_text for verb in verbs):
            return
        units = [unit for unit in _MS_PER_UNIT if time["unit"].startswith(unit)][:1]
        if verbs and not time["unit"]:
            units = list(_USUAL_UNITS)
        for unit in units:
            wait_ms = round(float(time["number"].replace(",", ".")) * _MS_PER_UNIT[unit])
            if 0 < wait_ms <= LONGEST_MS:
                yield self._wait(wait_ms)

    def _wait(self, wait_ms: int) -> Choice:
        return self._choices.plain(Action(kind=ActionKind.WAIT, wait_ms=wait_ms))
