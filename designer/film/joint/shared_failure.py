"""Choose the one failure of a kind that all variants play.

Each variant has its own worst link, but a film that cuts another link in each of them compares nothing. So every
failure of the kind is looked up in all variants, and one is chosen: that which leaves most VMs off, loses data or
needs an administrator in any variant, then that which most variants can have, then the gravest. If 1+1 stops without
its LAN and 2+1 survives every link, both lose the LAN.
"""

from collections.abc import Sequence

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, SingleEffects
from designer.film.joint.counterparts import counterpart
from designer.model.design import Design

AssessedDesign = tuple[Design, SingleEffects]


def shared_failure(variants: Sequence[AssessedDesign], kind: FailureKind) -> str | None:
    """Return the fault expression; None if nothing of this kind can fail in any variant."""
    candidates = dict.fromkeys(effect.event for _, singles in variants for effect in singles.of(kind))

    def weight(target: str) -> tuple[tuple[float, ...], int, list[tuple[float, ...]]]:
        effects = effects_in_all(variants, target)
        harm = max((*effect.lasting_harm, not effect.is_automatic) for effect in effects)
        return harm, len(effects), sorted((effect.gravity for effect in effects), reverse=True)

    return max(candidates, key=weight, default=None)


def effects_in_all(variants: Sequence[AssessedDesign], target: str) -> list[Effect]:
    """Return the effect of a single failure in each variant that can have it."""
    designs = [design for design, _ in variants]
    effects = []
    for design, singles in variants:
        own_target = counterpart(target, design, designs)
        effects += [effect for effect in singles.of() if effect.event == own_target]
    return effects
