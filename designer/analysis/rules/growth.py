"""Rules for the CPU and disk capacity that the client requires; memory headroom is ME11."""

from collections.abc import Iterator

from designer.analysis.figures.survivors import not_counted_text
from designer.analysis.finding import Severity
from designer.analysis.headroom import worst_cpu_load, worst_cpu_use
from designer.analysis.headroom_texts import after_growth, cpu_use_reason
from designer.analysis.rule import Observation, Rule
from designer.base.texts import Decimal, msg, sentences
from designer.base.units import percent_text
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.resilience.evaluation.name_lists import named


def too_few_cores(design: Design) -> Iterator[Observation]:
    """ME14: after growth and the worst loss, a core carries more vCPUs than the target allows."""
    most = design.cluster.requirements.vcpus_per_core
    if most is not None and (load := worst_cpu_load(design)) and load.grown.vcpus_per_core > most:
        text = msg(
            "The target for vCPUs per core is at most {most}. In the worst case, with the VMs running on {nodes}, the "
            "ratio reaches {ratio}.",
            nodes=named(design, load.grown.nodes),
            ratio=after_growth(design, load.grown.ratio_text),
            most=Decimal(most, 2, keep_zeros=False),
        )
        yield Observation(
            load.grown.nodes,
            sentences(text, not_counted_text(design, load.lost)),
            msg("Let the program set the number of cores automatically, add a server, or allow more vCPUs per core."),
        )


def cores_below_use(design: Design) -> Iterator[Observation]:
    """ME15: after growth and the worst loss, the VMs keep more cores busy than are left, by their measured CPU use."""
    use = worst_cpu_use(design)
    if use is not None and use.grown.lacks_cores:
        yield Observation(
            use.grown.nodes,
            sentences(cpu_use_reason(design, use), not_counted_text(design, use.lost)),
            msg("Let the program set the number of cores automatically, give the servers more cores, or add a server."),
        )


def no_space_for_growth(design: Design) -> Iterator[Observation]:
    """ST55: the VMs' disks must fit on their volume after growth; one that is too small today is left to ST46."""
    if growth := design.growth_percent:
        grown = {key: usage.grown(growth) for key, usage in volume_usage(design).items() if not usage.is_overfull}
        if short := {key: usage for key, usage in grown.items() if usage.is_overfull}:
            yield Observation(
                tuple(short),
                msg(
                    "After {growth} growth, the VMs' disks need up to {share} of the space on {luns}.",
                    growth=percent_text(growth),
                    share=max(short.values(), key=lambda usage: usage.percent).text,
                    luns=named(design, short),
                ),
                msg("Enlarge the volume, use its automatic size, or move VMs to another volume."),
            )


_W, _ASSUMED = Severity.WARNING, Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("ME14", _W, msg("Too many vCPUs per core"), too_few_cores, (), _ASSUMED),
    Rule("ME15", _W, msg("Too few cores for the measured use"), cores_below_use, (), _ASSUMED),
    Rule("ST55", _W, msg("Volume too small for growth"), no_space_for_growth, (), _ASSUMED),
)
