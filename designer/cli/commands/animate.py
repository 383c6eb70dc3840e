"""``geocluster animate``: export a simulation as an animation with captions."""

from argparse import Namespace
from pathlib import PurePath

from designer.base.texts import msg
from designer.cli.console import Console
from designer.cli.pictures import add_theme_option, unknown_format
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input, write_output
from designer.cli.scenario import add_scenario_options, scenario_from
from designer.cli.usage import Options
from designer.drawing.graphics.ink import PALETTES
from designer.engine.run import run as run_scenario
from designer.film.film import Film
from designer.report.animation.export import KINDS, animation
from designer.report.animation.video import find_ffmpeg
from designer.report.fonts.ruler import FallbackRuler


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option("-o", "--output", metavar="OUT.html|.gif|.mp4", required=True, about=msg("output file"))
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
    project, design = open_design(arguments.file, arguments.design, console)
    scenario = scenario_from(arguments, project, design)
    PreparedOutput(b"", arguments.output).discard()  # an unwritable destination is reported before the long part
    working = msg("Generating the animation")
    ruler = FallbackRuler()
    content = animation(
        Film(design, run_scenario(design, scenario), ruler, console.translator),
        kind,
        PALETTES[arguments.theme],
        title=design.label if arguments.scenario is None else f"{design.label}: {console.text(scenario.name)}",
        reproducible=arguments.reproducible,
        progress=lambda share: console.progress(working, share),
    )
    write_output(content, arguments.output)
    for warning in ruler.warnings():
        console.note(warning)
    console.note(msg("Animation written to {file}.", file=arguments.output))
    return 0
