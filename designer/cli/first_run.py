"""The one screen that ``python3 run.py`` prints without a display: a comparison and a live migration, in short.

``run.py`` starts this module with a project, a variant, a VM and the server to which the VM moves. It is not a command
of ``geocluster``. The rows and the recommendation are those of Compare, and the steps are captions of the film.
"""

import sys

from designer.assessment.assess import assess
from designer.assets.translations import translator
from designer.base.texts import msg, sentences, with_full_stop
from designer.cli import streams
from designer.cli.console import Console
from designer.cli.encoding import set_encoding
from designer.cli.overview import print_first_ranked, print_short_overview
from designer.comparison.compare import rank
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import run
from designer.film.beat import Beat
from designer.film.script import Script, script_of
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import Movement, MovementKind, Scenario
from designer.persistence.clock import local_date
from designer.persistence.files import load

_SCREEN_WIDTH = 100


def main(file: str, design_id: str, vm_id: str, node_id: str) -> None:
    """Print the comparison of the project's variants, and the migration of the VM in one of them."""
    set_encoding()
    console = Console(translator("en"), max_width=_SCREEN_WIDTH)
    project = load(file, name=file)
    _print_comparison(project, console)
    _print_migration(project.design(design_id), vm_id, node_id, console)
    try:
        console.finish()
    except BrokenPipeError:
        # The reader (say, `head`) closed the pipe; the interpreter must not try to flush the rest.
        streams.silence(sys.stdout)


def _print_comparison(project: Project, console: Console) -> None:
    variants = [assess(design, project, local_date()) for design in project.compared_designs]
    ranking = rank(project, variants)
    print_short_overview(project, ranking, console)
    print_first_ranked(project, ranking.recommendation, console)


def _print_migration(design: Design, vm_id: str, node_id: str, console: Console) -> None:
    movement = Movement(kind=MovementKind.LIVE, vm=vm_id, to=node_id)
    timeline = run(design, Scenario(id="migration", name="migration", movement=movement))
    script = script_of(design, timeline)
    console.section(msg("The main steps of a live migration in {label}:", label=design.label))
    for number, beat in enumerate(_main_beats(script, timeline), start=1):
        console.say(f"{number}. {console.text(beat.title)}")
    closing = script.beats[-1]
    console.say(sentences(with_full_stop(closing.title), closing.detail))


def _main_beats(script: Script, timeline: Timeline) -> list[Beat]:
    """Return one beat for each phase of the migration: the first that takes time."""
    beat_by_phase: dict[Phase, Beat] = {}
    for beat in script.beats:
        if beat.duration_us:
            beat_by_phase.setdefault(timeline.steps[beat.steps.start].phase, beat)
    return list(beat_by_phase.values())


if __name__ == "__main__":
    main(*sys.argv[1:])
