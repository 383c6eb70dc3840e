"""Word the table "Also considered", and what each kind of storage gives up."""

from copy import replace

from designer.base.texts import Message, msg, sentences
from designer.base.units import percent_text
from designer.comparison.proposal.considered import current_options, products_in
from designer.comparison.proposal.products import has_own_disks, storage_of
from designer.comparison.proposal.start import counts_of, product_of
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.era import facts
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption, Rejection
from designer.model.requirements import AcceptedStorage
from designer.planning.labels import product_label_of

CONSIDERED_TITLE = msg("Also considered")
CONSIDERED_HEADINGS = (msg("Option"), msg("Why it is not proposed"))
DRAWBACKS_TITLE = msg("What each kind of storage gives up")

_NAMES_IN_ANY_LANGUAGE = replace(ENGLISH_NAMES, one_site="{nodes}+0")
_REASONS = {
    Rejection.ONE_LOCATION: msg("Needs both sites in one location."),
    Rejection.CAMPUS_IS_SIMPLER: msg("In one location, a campus cluster is simpler: one pool, and no replication."),
    Rejection.CANNOT_BE_BUILT: msg("Cannot be built for these requirements."),
    Rejection.TOO_FAR: msg("The latency between the sites is too high."),
    Rejection.BANDWIDTH: msg("Needs more bandwidth than is available."),
    Rejection.COMPONENT_TARGET: msg("Misses a target for a failed component."),
    Rejection.SITE_TARGET: msg("Misses a target for a lost site."),
    Rejection.OTHER_TARGET: msg("Misses a target for capacity, performance or availability."),
    Rejection.ERRORS: msg("Has design errors."),
    Rejection.VENDOR_SUPPORT: msg("Needs the server vendor's support, which is not confirmed."),
}


def considered_rows(project: Project, words: DefaultNames) -> list[tuple[Message | str, Message]]:
    """Return the name and the reason of each of the :func:`options_beside_variants`."""
    options = options_beside_variants(project)
    return [(option_name(option, words), _reason(option, project.design(option.rival).label)) for option in options]


def options_beside_variants(project: Project) -> list[ConsideredOption]:
    """Return the options that still hold, and that are no variants of the project."""
    return [option for option in current_options(project) if not _is_a_variant(option, project)]


def unlisted_saving_text(project: Project, design_id: str) -> Message | None:
    """Name the variant that would beat this one, were its servers in the firm's price list."""
    unlisted = (option for option in project.also_considered if option.rejection is Rejection.UNLISTED_SERVERS)
    option = next((option for option in unlisted if option.rival == design_id and products_in([option])), None)
    if option is None or project.prices.product_list is None or _is_a_variant(option, project):
        return None
    label = option_name(option)
    if option not in current_options(project):  # an edit has outdated the figure
        return msg("On servers that are not in the price list, {label} may cost less.", label=label)
    return msg(
        "On servers that are not in the price list, {label} would cost {difference}.",
        label=label,
        difference=_saving_text(option),
    )


def storage_drawbacks(project: Project) -> list[Message]:
    """Return the drawbacks of each kind of storage, where the project's variants offer the choice."""
    kinds = set()
    for design in project.designs:
        product = product_of(design)
        if product and not has_own_disks(product, max(counts_of(design))):
            kinds.add(storage_of(product))
    if len(kinds) <= 1:
        return []
    of_arrays = sentences(
        msg("Arrays need a storage network, kept apart from other traffic {source}.", source="(S143)"),
        msg(
            "Their vendor must confirm firmware, drivers and multipath software for each Windows version {source}.",
            source="(S143)",
        ),
    )
    of_pools = sentences(
        msg(
            "With Storage Spaces Direct, mirroring takes half of the raw capacity or more {source}.",
            source="(S100)",
        ),
        msg(
            "A server in maintenance takes its drives along, so the next must wait until they are in sync {source}.",
            source="(S151)",
        ),
        msg("Servers, drives and drivers must be certified for the Windows version {source}.", source="(S102)"),
    )
    return [of_arrays, of_pools]


def _is_a_variant(option: ConsideredOption, project: Project) -> bool:
    shape = product_named(option.product), option.node_counts
    return any((product_of(design), counts_of(design)) == shape for design in project.designs)


def option_name(option: ConsideredOption, words: DefaultNames = _NAMES_IN_ANY_LANGUAGE) -> Message | str:
    product = product_named(option.product)
    if option.node_counts is None:
        return product.title
    label = product_label_of(*option.node_counts, product, words)
    is_on_arrays = storage_of(product) is AcceptedStorage.ARRAYS and not has_own_disks(product, max(option.node_counts))
    return msg("{label} (arrays)", label=label) if is_on_arrays else label


def _reason(option: ConsideredOption, rival: str) -> Message:
    match option.rejection:
        case Rejection.LATER_WINDOWS:
            return msg("Needs {first} or later.", first=facts(product_named(option.product).first_era).label)
        case Rejection.WORSE_OUTCOME:
            return msg("Is tied on cost with {rival}, which fares better in failures.", rival=rival)
        case Rejection.MORE_SERVERS:
            return msg("Is tied on cost with {rival}, which has fewer servers.", rival=rival)
        case Rejection.COST:
            return _cost_reason(option, rival)
        case Rejection.UNLISTED_SERVERS:
            return msg(
                "Needs servers that are not in the price list. Compared with {rival}, it would cost {difference}.",
                rival=rival,
                difference=_saving_text(option),
            )
    return _REASONS[option.rejection]


def _cost_reason(option: ConsideredOption, rival: str) -> Message:
    if option.extra_percent < 1:
        return msg("Is tied on cost with {rival}.", rival=rival)
    percent = percent_text(option.extra_percent)
    if option.is_estimated:
        return msg("Costs about {percent} more than {rival}, by our estimate.", percent=percent, rival=rival)
    return msg("Costs about {percent} more than {rival}.", percent=percent, rival=rival)


def _saving_text(option: ConsideredOption) -> Message:
    saving = msg("about {percent} less", percent=percent_text(-option.extra_percent))
    return msg("{difference} by our estimate", difference=saving) if option.is_estimated else saving
