"""Generate the README's animations: a live migration, and a site's loss in all variants.

python packaging/readme_animation.py
"""

import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

# ruff: noqa: E402 - the imports need the path above
from designer.assets.translations import translator
from designer.drawing.graphics.ink import LIGHT
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.run import run
from designer.film.film import Film
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_events
from designer.film.joint.film import JointFilm
from designer.model.scenario import Action, ActionKind, Scenario
from designer.persistence.files import load
from designer.report.animation.gif import gif

_LIMIT = (900, 800)
_MAX_BYTES = 1_500_000


def main() -> int:
    """Write the GIFs, unless one is too large for the repository."""
    for name, film in (("migration.gif", _migration()), ("variants.gif", _site_loss())):
        content = gif(film, LIGHT, progress=lambda _share: None, limit=_LIMIT)
        if len(content) > _MAX_BYTES:
            print(f"{name} has {len(content)} bytes, more than {_MAX_BYTES}; reduce its size.", file=sys.stderr)
            return 1
        (ROOT / "packaging" / name).write_bytes(content)
        print(f"{name}: {len(content)} bytes")
    return 0


def _migration() -> Film:
    project = load(ROOT / "samples" / "article.geocluster")
    design = next(design for design in project.designs if design.id == "two-plus-one")
    migration = Action(kind=ActionKind.MIGRATE, target="vm-01", to="s1")
    timeline = run(design, Scenario(id="migration", name="migration", sequence=(migration,)))
    return Film(design, timeline, BundledRuler(), translator("en"))


def _site_loss() -> JointFilm:
    designs = load(ROOT / "samples" / "stretch-or-replicate.geocluster").designs
    event = next(event for event in joint_events(designs) if event.key == "site:site-p")
    return JointFilm(joint_courses(designs, event), BundledRuler(), translator("en"))


if __name__ == "__main__":
    sys.exit(main())
