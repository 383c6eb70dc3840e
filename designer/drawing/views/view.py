"""The views of a design, and the entry point that composes any of them."""

from collections.abc import Callable
from copy import replace
from functools import partial

from designer.base.texts import Translator
from designer.drawing.diagram.compose import DEFAULT_OPTIONS, PictureOptions, compose
from designer.drawing.diagram.legibility import legible_scene
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene, ordered
from designer.drawing.graphics.whole_names import with_whole_names
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState
from designer.drawing.views.annotations import annotated, is_annotated
from designer.drawing.views.forms import FormChange
from designer.drawing.views.frame import Frame
from designer.drawing.views.network import network_items
from designer.drawing.views.storage import storage_items
from designer.model.design import Design
from designer.model.view import View

_SLIDE = 1100.0, 620.0
_LEAST_NAME_SHARE = 2 / 3
"""As on a slide, a long name shrinks this far before it moves into a key."""
_ITEMS = {View.NETWORK: network_items, View.STORAGE: storage_items}


def compose_view(
    design: Design,
    view: View,
    ruler: TextRuler,
    translator: Translator,
    *,
    options: PictureOptions = DEFAULT_OPTIONS,
    condition: DisplayState = AS_DESIGNED,
) -> Scene:
    """Build the scene of a view. Its items select the same elements as those of the overview.

    The network and storage views do not enlarge their text for ``options.least_text``: they become compact.
    """
    if view is View.OVERVIEW:
        return compose(design, ruler, translator, options=options, condition=condition)
    lettering = Lettering(ruler, translator)
    cluster = cluster_scene(design, view, lettering, options, condition=condition)
    if not is_annotated(design, view):
        return cluster
    form = FormChange.between(cluster_scene(design, view, lettering), cluster)
    return annotated(cluster, design, view, form, lettering=lettering)


def cluster_scene(
    design: Design,
    view: View,
    lettering: Lettering,
    options: PictureOptions = DEFAULT_OPTIONS,
    *,
    condition: DisplayState = AS_DESIGNED,
) -> Scene:
    """Build the network or storage view without the architect's annotations; by default in its full form."""
    lettering = replace(lettering, least=options.least_text)
    has_legend = options.legend and not options.is_on_screen
    frame = Frame(
        design,
        lettering.unweighted(),
        condition,
        lettering.is_brief,
        options.is_on_screen,
        has_legend,
    )
    return ordered(_ITEMS[view](frame))


def exported_view(design: Design, view: View, ruler: TextRuler, translator: Translator) -> Scene:
    """Build the scene of a picture file: the overview for a slide, the other views in full."""
    draw = partial(compose_view, design, view, ruler, translator)
    scene = for_slide(lambda options: draw(options=options)) if view is View.OVERVIEW else draw()
    return with_whole_names(scene, ruler, _LEAST_NAME_SHARE)


def for_slide(draw: Callable[[PictureOptions], Scene]) -> Scene:
    """Compose an overview in the simple form, with text that is legible when the picture fills a slide."""
    return legible_scene(lambda least_text: draw(PictureOptions(least_text=least_text)), *_SLIDE)
