"""When the overview's VMs glide between nodes. A step can be too short to see, so a glide may outlast its step."""

from collections.abc import Iterator

from designer.engine.kernel.timeline import Timeline
from designer.engine.kernel.tracking.differences import changed_places
from designer.film.beat import Beat, BeatKind, Cue
from designer.film.script import Script

_GLIDE_S = 0.8
_Glide = tuple[str, str, float, float]
"""A VM, the node that it leaves, and the start and the end of its way."""


class Glides:
    """The changes of node in a run, in screen time. Each ends within its beat."""

    def __init__(self, timeline: Timeline, script: Script) -> None:
        self._timeline, self._script = timeline, script
        self._beats, self._starts_s = script.beats, script.starts_s
        self._by_beat: dict[int, list[_Glide]] = {}

    def _glides_in(self, beat: Beat) -> Iterator[_Glide]:
        before = self._timeline.state_after(beat.steps.start - 1).vms
        for index in beat.steps:
            after, start_s = self._timeline.steps[index].state.vms, self._starts_s[index]
            for place in changed_places(before, after):
                if (vm := before[place]).node != after[place].node:
                    yield vm.id, vm.node, start_s, min(start_s + _GLIDE_S, beat.start_s + beat.length_s)
            before = after

    def screen_time(self, cue: Cue) -> float:
        beat = self._beats[cue.beat]
        if beat.kind is not BeatKind.ACTION:
            return beat.start_s + cue.progress * beat.length_s
        begins_s, ends_s = self._starts_s[cue.step : cue.step + 2]
        return begins_s + cue.progress * (ends_s - begins_s)

    def at(self, cue: Cue) -> dict[str, tuple[str, float]]:
        """Map each VM in flight to the node that it left and the share of the way done; none at the end of a step."""
        if cue.progress >= 1 or self._beats[cue.beat].kind is not BeatKind.ACTION:
            return {}
        number = self._script.beat_of(cue.step)
        if number not in self._by_beat:
            self._by_beat[number] = list(self._glides_in(self._beats[number]))
        now_s = self.screen_time(cue)
        return {
            vm_id: (node_id, (now_s - start_s) / (end_s - start_s))
            for vm_id, node_id, start_s, end_s in self._by_beat[number]
            if start_s <= now_s < end_s
        }
