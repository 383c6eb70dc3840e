"""What a replication link shows: its product, its direction and the state of its pairs, in the product's words."""

from dataclasses import dataclass

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in, msg_n, with_dot
from designer.base.units import milliseconds_text, percent_text
from designer.drawing.diagram.links import distance_text
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState
from designer.drawing.symbols.volume_look import look_of
from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.defaults.typed_names import is_typed
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.link import ReplicationLink
from designer.model.products import has_unknown_storage, product_of, words_of
from designer.model.storage.product import StorageProduct
from designer.model.unknowns import UNKNOWN, volumes_of_unknown_mode

_IN_SYNC = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_COPYING = frozenset({PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING})


@dataclass(frozen=True)
class ReplicationLook:
    """One replication link of a design in a condition."""

    design: Design
    condition: DisplayState
    link: ReplicationLink

    @cached_property
    def luns(self) -> list[LunPair]:
        return [lun for lun in self.design.luns_on(self.link.a) if self.link.b in lun.arrays]

    @cached_property
    def product(self) -> StorageProduct | None:
        """The product that is named at the link: that of all its pairs, unless Cluster Enabler switches them."""
        if len({lun.technology for lun in self.luns}) != 1:
            return None
        return product_of(self.design, self.luns[0]) if look_of(self.design, self.luns[0]).names_product else None

    @property
    def is_between_hosts(self) -> bool:
        return self.product is not None and look_of(self.design, self.luns[0]).is_between_hosts

    @property
    def is_two_way(self) -> bool:
        """Whether hosts write to the same volumes at both ends."""
        return self.product is not None and all(look_of(self.design, lun).is_two_way for lun in self.luns)

    @property
    def name(self) -> Message | str:
        modes = {lun.mode for lun in self.luns}
        if len(self.design.replication_links) > 1 or len(modes) != 1:
            return self.link.name
        return msg("sync mirror") if modes == {ReplicationMode.SYNC} else msg("async mirror")

    @property
    def short_name(self) -> Message | str:
        modes = {lun.mode for lun in self.luns}
        if len(modes) != 1:
            return self.name
        return (
            msg_in("replication mode", "sync")
            if modes == {ReplicationMode.SYNC}
            else msg_in("replication mode", "async")
        )

    def usual_texts(self) -> tuple[Message | str, ...]:
        """Return the texts for the line's label, longest first, such as ``synchronous · 60 km``.

        Without a stated distance the label has the latency, or the product if nodes replicate.
        """
        if has_unknown_storage(self.design):
            return msg("replication unknown"), UNKNOWN
        if volumes_of_unknown_mode(self.design):
            return msg("replication mode unknown"), UNKNOWN
        name = self.link.name if len(self.design.replication_links) > 1 else self.short_name
        if distance := distance_text(self.design):
            modes = {lun.mode for lun in self.luns}
            is_named_by_mode = len(modes) == 1 and len(self.design.replication_links) == 1
            names = (phrase_of_choice(modes.pop()), name) if is_named_by_mode else (name,)
            return (*(with_dot(form, distance) for form in names), name)
        if not self.is_between_hosts:
            return with_dot(name, milliseconds_text(self.link.rtt_us)), name
        return with_dot(look_of(self.design, self.luns[0]).replicator, name), name

    def captions(self) -> list[Message | str]:
        """Return what stands above the label unless that says it: a typed name, the product and the distance."""
        captions: list[Message | str] = [self.link.name] if is_typed(self.link.name) else []
        distance = distance_text(self.design)
        if distance and self.is_between_hosts:
            captions.append(look_of(self.design, self.luns[0]).replicator)
        if distance and self.condition is AS_DESIGNED:
            captions.append(distance)
        return captions

    def directions(self) -> tuple[bool, bool, bool]:
        """Return whether writes flow from a to b, whether from b to a, and whether any pair is replicating."""
        now = self.condition.pairs
        luns = {(lun.class_key, now.get(lun.id)): lun for lun in self.luns}.values()
        pairs = [self.condition.pair_of(lun) for lun in luns]
        writable = frozenset[str | None]().union(*map(self._written_at, luns))
        replicating = not pairs or any(pair.is_replicating for pair in pairs)
        return self.link.a in writable, self.link.b in writable, replicating

    def _written_at(self, lun: LunPair) -> frozenset[str | None]:
        return look_of(self.design, lun).written_at(self.condition.pair_of(lun))

    def state_texts(self) -> tuple[Message | str, ...]:
        """Return the label candidates with pair state and resync progress, longest first; none if all are in sync."""
        name = self.name
        moved = [lun for lun in self.luns if self.condition.pair_of(lun).state not in _IN_SYNC]
        if not moved:
            return ()
        states = {words_of(self.design, lun).state(self.condition.pair_of(lun).state) for lun in moved}
        # A product's own word, such as "Waiting for Destination", can be wider than the gap between two stores.
        is_copying = any(self.condition.pair_of(lun).state in _COPYING for lun in moved)
        shortest = msg_in("state of a line", "resync") if is_copying else msg_in("state of an element", "stopped")
        state: Message | str = states.pop() if len(states) == 1 else shortest
        short = state
        if len(moved) < len(self.luns):
            shortest = msg("{n} of {total} {state}", n=len(moved), total=len(self.luns), state=shortest)
            name = moved[0].name if len(moved) == 1 else msg_n("{n} LUN", "{n} LUNs", len(moved))
            short = msg("{n} of {total} {state}", n=len(moved), total=len(self.luns), state=state)
        done = self.condition.progress.get(self.link.id)
        if done is None:
            return (with_dot(name, state), short, shortest)
        share = percent_text(done * 100)
        whole = msg("{name} · {state} {share}", name=name, state=state, share=share)
        return (whole, msg("{state} {share}", state=short, share=share), short, shortest)
