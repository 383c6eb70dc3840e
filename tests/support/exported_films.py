"""Films for the tests of the exports."""

from PIL.Image import Image

from designer.assets.translations import translator
from designer.base.texts import Language
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.run import run
from designer.film.beat import Cue
from designer.film.film import Film
from designer.model.scenario import Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint
from designer.report.animation.raster import Raster
from tests.support.blueprints import built
from tests.support.designs import changed


class _Excerpt(Film):
    def cue_at(self, screen_s: float) -> Cue:
        return super().cue_at(min(screen_s, self.length_s - 1e-6))


def migration_film(name: str = "sql-01", language: Language = "en", *, beats: int | None = None) -> Film:
    """The live migration of a VM with this name across a 1+1, cut after some ``beats`` to keep a test quick."""
    design = changed(built(Blueprint(1, 1, vms=1)), "vms", "vm-01", name=name)
    scenario = Scenario(id="move", name="move", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
    film = (Film if beats is None else _Excerpt)(design, run(design, scenario), BundledRuler(), translator(language))
    if beats is not None:
        film.beats = film.beats[:beats]
        film.length_s = film.beats[-1].start_s + film.beats[-1].length_s
    return film


def whole_frame(raster: Raster, cue: Cue) -> Image:
    (patches,) = raster.patches([cue])
    ((image, _corner),) = patches
    return image
