"""``geocluster availability``: annual downtime per VM, its causes and its uncertainty."""

from argparse import Namespace

from designer.analysis.availability.approximations import approximations
from designer.analysis.availability.assess import MOST_PAIRS, Availability, PartResult, assess_downtime, completed
from designer.analysis.availability.dynamic_votes import MarkovResult, is_tractable, solve_markov
from designer.analysis.availability.monte_carlo import CONFIDENCE, Estimate, estimate
from designer.analysis.availability.open_psa import open_psa
from designer.analysis.availability.texts import (
    CLASSES,
    approximation_texts,
    assumption_texts,
    costly_parts,
    exact_meaning,
    hours_text,
    left_out_text,
    markov_bound_text,
    markov_check_text,
    minutes_text,
    nines_text,
    origin_text,
    patching_warning,
    plausibility_warnings,
    share_text,
)
from designer.analysis.availability.uncertainty import Range, uncertainty
from designer.assets.reliability import reliability
from designer.base.texts import Message, msg, sentences
from designer.base.units import percent_text
from designer.cli.console import Console
from designer.cli.projects import PreparedOutput, add_project_options, open_design, refuse_onto_input
from designer.cli.usage import Options
from designer.model.design import Design
from designer.model.project_data.reliability import AssumedFigure

FORMAT = "geocluster/availability/1"
_MAX_COMPONENTS = 15
_MAX_PAIRS = 6


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option("--open-psa", metavar="OUT.xml", about=msg("export the fault tree in the Open-PSA exchange format"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    refuse_onto_input(arguments.open_psa, arguments.file)
    project, design = open_design(arguments.file, arguments.design, console)
    counting = msg("Calculating availability:")
    console.progress(counting, 0.0)
    availability = assess_downtime(design, reliability(project.reliability))
    availability = completed(availability, MOST_PAIRS if arguments.json else _MAX_PAIRS)
    console.progress(counting, 1.0)
    if arguments.open_psa is not None:
        console.put_after_answer(PreparedOutput(open_psa(availability.study).encode(), arguments.open_psa))
    playing = msg("Running Monte Carlo simulation:")
    chance = estimate(availability.study, progress=lambda share: console.progress(playing, share))
    spread = uncertainty(availability.study)
    course = solve_markov(availability.study, design) if is_tractable(availability.study) else None
    if arguments.json:
        console.json(_document(availability, chance, spread, console) | {"history": _history(course)})
    else:
        _print_result(design, availability, console, chance=chance, spread=spread, course=course)
    if arguments.open_psa is not None:
        console.note(msg("Fault tree written to {file}.", file=arguments.open_psa))
    return 0


def _history(course: MarkovResult | None) -> dict[str, object] | None:
    """Serialize the result of the Markov chain; None for designs too large for it."""
    if course is None:
        return None
    minutes = course.minutes
    return {
        "low": course.low,
        "high": course.high,
        "minutes_per_year": {
            "repair": minutes.repair,
            "failover": minutes.failover,
            "restart": minutes.restart,
            "manual": minutes.manual,
            "total": minutes.total,
        },
        "states": course.states,
    }


def _document(availability: Availability, chance: Estimate, spread: Range, console: Console) -> dict[str, object]:
    minutes = availability.solution.minutes
    assumed = availability.assumptions
    return {
        "format": FORMAT,
        "design": availability.design,
        "unavailability": minutes.unavailability,
        "minutes_per_year": {
            "repair": minutes.repair,
            "failover": minutes.failover,
            "restart": minutes.restart,
            "manual": minutes.manual,
            "planned": minutes.planned,
            "total": minutes.total,
        },
        "low": min(spread.low, minutes.unavailability),
        "high": max(spread.high, minutes.unavailability),
        "single_points": [cause.ids[0] for cause in availability.single_points],
        "components": [_component(component, console) for component in availability.solution.parts],
        "methods": {
            "exact": availability.solution.exact,
            "monte_carlo": {
                "mean": chance.mean,
                "ci_low": chance.ci_low,
                "ci_high": chance.ci_high,
                "years": chance.years,
                "confidence": CONFIDENCE,
            },
        },
        "low_minutes_per_year": min(spread.low_minutes, minutes.total),
        "high_minutes_per_year": max(spread.high_minutes, minutes.total),
        "causes": [
            {"ids": list(cause.ids), "probability": cause.probability, "text": console.text(cause.sentence)}
            for cause in (*availability.single_points, *availability.pairs)
        ],
        "approximations": [
            {
                "id": approximation.id,
                "bound_minutes_per_year": approximation.bound_minutes,
                "text": console.text(approximation.text),
            }
            for approximation in approximations(availability)
        ],
        "assumptions": {
            # Kept from when all kinds had the same share; the maximum equals it if they still do.
            "common_cause": max(assumed.common_causes.values(), default=0.0),
            "common_causes": {kind.value: share for kind, share in assumed.common_causes.items()},
            "coverage": assumed.coverage,
            "windows_per_year": assumed.windows_per_year,
            "window_h": assumed.window_h,
            "votes": "configured" if availability.study.counts_configured_votes else "in force while all runs",
            "texts": [console.text(text) for text in assumption_texts(availability)],
            "figures": [_assumption(figure) for figure in availability.study.reliability.assumptions],
        },
    }


def _origin(is_typed: bool) -> str:  # noqa: FBT001 - a property of the figure, said as it is
    return "typed" if is_typed else "catalogue"


def _assumption(figure: AssumedFigure) -> dict[str, object]:
    return {
        "kind": figure.kind.value,
        "low": figure.value.low,
        "base": figure.value.base,
        "high": figure.value.high,
        "grade": figure.grade.value,
        "source": figure.source,
        "origin": _origin(figure.is_typed),
    }


def _component(component: PartResult, console: Console) -> dict[str, object]:
    values = component.measures
    return {
        "id": component.part.id,
        "mttf_h": component.mttf_h,
        "mttr_h": component.mttr_h,
        "grade": component.part.grade.value,
        "birnbaum": values.birnbaum,
        "minutes_per_year": component.minutes_per_year,
        "element": component.part.element,
        "title": console.text(component.part.title),
        "source": component.part.source,
        "origin": _origin(component.part.is_typed),
        "cif": values.critical,
        "dif": values.diagnostic,
        "raw": values.achievement,
        "rrw": values.reduction,
    }


def _print_result(
    design: Design,
    availability: Availability,
    console: Console,
    *,
    chance: Estimate,
    spread: Range,
    course: MarkovResult | None,
) -> None:
    if design.vms and not availability.study.judge.design.vms:
        console.say(msg("No VM runs at the primary site, so there is no downtime to calculate."))
        return
    if not design.vms:
        console.say(msg("The design {design} has no VMs, so there is no downtime to calculate.", design=design.label))
        return
    left_out = left_out_text(availability)
    if left_out is not None:
        console.say(left_out)
        if not availability.study.judge.vms:
            return
    minutes = availability.solution.minutes
    console.say(
        msg(
            "{design}: mean annual downtime per VM is {minutes}, availability {available}; the 90\u00a0% uncertainty "
            "interval from the component data is {low} to {high}.",
            design=design.label,
            minutes=minutes_text(minutes.total),
            available=nines_text(minutes.unavailability),
            low=minutes_text(min(spread.low_minutes, minutes.total)),
            high=minutes_text(max(spread.high_minutes, minutes.total)),
        )
    )
    for text in approximation_texts(availability):
        console.say(text)
    console.line("")
    rows = [
        (title, minutes_text(getattr(minutes, name)))
        for name, title in CLASSES.items()
        if name != "failover" or design.is_stretched
    ]
    console.table((msg("cause"), msg("per year")), rows, right=(1,))
    warning = patching_warning(minutes)
    if warning is not None:
        console.section(warning)
    if course is not None:
        console.section(
            sentences(markov_check_text(minutes, course.minutes), markov_bound_text(course.high - course.low))
        )
    _print_causes(availability, console)
    _print_components(availability, console)
    for text in plausibility_warnings(availability.study.reliability, reliability()):
        console.section(text)
    console.section(msg("Assumptions:"), assumption_texts(availability))
    _print_cross_check(availability, chance, console)


def _print_cross_check(availability: Availability, chance: Estimate, console: Console) -> None:
    console.section(exact_meaning())
    console.say(
        msg(
            "Exact: {exact}. Monte Carlo over {years} years: {mean}, between {low} and {high} at {sure} confidence.",
            exact=share_text(availability.solution.exact),
            years=round(chance.years),
            mean=share_text(chance.mean),
            low=share_text(chance.ci_low),
            high=share_text(chance.ci_high),
            sure=percent_text(100 * CONFIDENCE, 1),
        )
    )


def _print_causes(availability: Availability, console: Console) -> None:
    if availability.single_points:
        title = msg("Single points of failure (a VM is down until repair or manual intervention):")
        console.section(title, (cause.sentence for cause in availability.single_points))
    else:
        console.section(msg("No single failure takes a VM down until repair or manual intervention."))
    if availability.pairs:
        console.section(msg("Most likely double failures that do:"), (cause.sentence for cause in availability.pairs))


def _print_components(availability: Availability, console: Console) -> None:
    worst = costly_parts(availability)
    if not worst:
        return
    console.line("")
    heads = (msg("component"), msg("MTBF"), msg("MTTR"), msg("per year"), msg("source"))
    rows: list[tuple[Message | str, ...]] = [
        (
            component.part.title,
            hours_text(component.mttf_h),
            hours_text(component.mttr_h),
            minutes_text(component.minutes_per_year),
            origin_text(component.part),
        )
        for component in worst[:_MAX_COMPONENTS]
    ]
    console.table(heads, rows, right=(1, 2, 3))
    if len(worst) > _MAX_COMPONENTS:
        console.say(msg("{n} more components contribute less; --json lists them all.", n=len(worst) - _MAX_COMPONENTS))
