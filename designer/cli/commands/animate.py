"""``geocluster animate``: export a simulation as an animation with captions."""

from argparse import Namespace
from pathlib import PurePath

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.cli.console import Console
from designer.cli.pictures import add_theme_option, unknown_format
from designer.cli.playing import play
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input, write_deliverable
from designer.cli.scenario import (
    add_scenario_options,
    generated_name,
    has_scenario_options,
    scenario_from,
    standard_name,
)
from designer.cli.usage import Options, UsageError
from designer.drawing.graphics.ink import PALETTES
from designer.film.film import Film
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import (
    JointEvent,
    joint_events,
    joint_generated,
    joint_saved,
    joint_scenario,
    joint_standard,
)
from designer.film.joint.film import JointFilm
from designer.film.joint.protection import for_export
from designer.film.playable import Playable
from designer.model.project import Project
from designer.model.scenario import USUAL_START_MIN, ScenarioName
from designer.report.animation.export import KINDS, animation
from designer.report.animation.video import find_ffmpeg
from designer.report.fonts.ruler import FallbackRuler
from designer.runbook.scenarios.generate import play_scenario


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option("-o", "--output", metavar="OUT.html|.gif|.mp4", required=True, about=msg("output file"))
    about_all = msg("play all variants side by side; --fail then also takes node, link or array for the worst case")
    options.flag("--all-designs", about=about_all)
    add_theme_option(options)
    options.flag(
        "--reproducible", about=msg("produce a byte-identical MP4 for the same input; HTML and GIF always are")
    )
    add_scenario_options(options)


def run(arguments: Namespace, console: Console) -> int:
    refuse_onto_input(arguments.output, arguments.file)
    ending = PurePath(arguments.output).suffix.lower()
    kind = next((kind for kind in KINDS if ending == f".{kind}"), None)
    if kind is None:
        raise unknown_format(arguments.output, KINDS)
    if kind == "mp4":
        find_ffmpeg()
    PreparedOutput(b"", arguments.output).discard()  # an unwritable destination is reported before the long part
    working = msg("Generating the animation")
    ruler = FallbackRuler()
    film, title = (_film_of_all if arguments.all_designs else _film_of_one)(arguments, console, ruler)
    content = animation(
        film,
        kind,
        PALETTES[arguments.theme],
        title=title,
        reproducible=arguments.reproducible,
        progress=lambda share: console.progress(working, share),
    )
    write_deliverable(content, arguments.output, console)
    for warning in ruler.warnings():
        console.note(warning)
    console.note(msg("Animation written to {file}.", file=arguments.output))
    return 0


def _film_of_one(arguments: Namespace, console: Console, ruler: FallbackRuler) -> tuple[Playable, str]:
    project, design = open_design(arguments.file, arguments.design, console)
    played = play(arguments, project, design)
    title = design.label if arguments.scenario is None else f"{design.label}: {console.text(played.title)}"
    return Film(design, played.timeline, ruler, console.translator, notes=played.notes), title


def _film_of_all(arguments: Namespace, console: Console, ruler: FallbackRuler) -> tuple[Playable, str]:
    if arguments.design is not None:
        raise UsageError("designs-mixed", msg("--all-designs cannot be combined with --design."))
    project, _ = open_design(arguments.file, None)
    working = msg("Simulating")
    event = _event(arguments, project)
    courses = joint_courses(project.designs, event, lambda share: console.progress(working, share), play_scenario)
    if courses.is_scenario:
        courses = for_export(courses)
    if not courses.is_playable:
        message = msg("No variant can play this scenario. {reason}", reason=courses.courses[0].ending)
        raise UsageError("scenario-no-design", message)
    return JointFilm(courses, ruler, console.translator), " · ".join(design.label for design in project.designs)


def _event(arguments: Namespace, project: Project) -> JointEvent:
    """Read the options for the first variant that has what they name."""
    begins_at_min = USUAL_START_MIN if arguments.clock is None else arguments.clock
    if all(generated_name(arguments, project, design) for design in project.designs):
        return joint_generated(ScenarioName(arguments.scenario), begins_at_min)
    if all(standard_name(arguments, project, design) for design in project.designs):
        return joint_standard(project.designs, arguments.scenario, begins_at_min)
    listed = next((event for event in joint_events(project.designs) if arguments.fail == [event.key]), None)
    if listed and not has_scenario_options(Namespace(**vars(arguments) | {"fail": []})):
        return listed
    errors = []
    for design in project.designs:
        try:
            scenario = scenario_from(arguments, project, design)
        except DesignerError as error:
            errors.append(error)
        else:
            is_named = arguments.scenario is not None and bool(scenario.sequence)
            return (joint_saved if is_named else joint_scenario)(project.designs, scenario)
    raise errors[0]
