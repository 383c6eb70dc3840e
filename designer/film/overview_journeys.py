"""When the overview's VMs go from node to node, in screen time.

The engine changes a VM's node in one step, which may be too short to see. So the journey begins a little before that
step and ends after it, but always within the step's beat.
"""

from collections.abc import Iterator
from math import ceil

from designer.engine.kernel.state import MOVEMENTS
from designer.engine.kernel.timeline import Timeline
from designer.engine.kernel.tracking.differences import changed_places
from designer.film.beat import Beat, BeatKind, Cue
from designer.film.overview_vms import VmJourney
from designer.film.script import Script

_JOURNEY_S = 1.6
_MOST_PER_BEAT = 12
"""More VMs in the air would hide the diagram. A sample of them then travels, and the nodes count them all."""


class Journeys:
    """Finds the VMs that are between two nodes at a cue."""

    def __init__(self, timeline: Timeline, script: Script) -> None:
        self._timeline, self._script = timeline, script
        self._by_beat: dict[int, list[VmJourney]] = {}

    def at(self, cue: Cue) -> list[tuple[VmJourney, float]]:
        """Return each journey under way, with the share of it that is done. A cue at rest has none."""
        beat = self._script.beats[cue.beat]
        if cue.progress >= 1 or beat.kind is not BeatKind.ACTION:
            return []
        if cue.beat not in self._by_beat:
            journeys = list(self._journeys_in(beat))
            self._by_beat[cue.beat] = journeys[:: ceil(len(journeys) / _MOST_PER_BEAT) or 1]

        now_s = self._script.screen_time_of(cue)
        under_way = {}
        for journey in self._by_beat[cue.beat]:
            share = round((now_s - journey.start_s) / (journey.end_s - journey.start_s), 4)
            if 0 <= share < 1:
                under_way[journey.vm] = journey, share
        return list(under_way.values())

    def _journeys_in(self, beat: Beat) -> Iterator[VmJourney]:
        starts_s = self._script.starts_s
        earliest_s = starts_s[beat.steps.start]
        length_s = min(_JOURNEY_S, beat.end_s - earliest_s)
        for index in beat.steps:
            before, after = self._timeline.state_after(index - 1), self._timeline.state_after(index)
            for place in changed_places(before.vms, after.vms):
                vm, target = before.vms[place], after.vms[place].node
                if vm.node == target:
                    continue
                procedure = after.procedure_of(vm.id)
                kind = procedure.kind if procedure is not None and procedure.kind in MOVEMENTS else None
                start_s = min(max(starts_s[index] - length_s / 2, earliest_s), beat.end_s - length_s)
                yield VmJourney(vm.id, vm.node, target, kind, start_s, start_s + length_s)
