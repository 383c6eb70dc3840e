"""``geocluster update``: give every variant a newer inventory or other requirements, and size or propose on request."""

import re
from argparse import Namespace
from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from msgspec import Struct

from designer.assessment.assess import Assessment, assess
from designer.assessment.fit import FitState, VariantFit, fit_of
from designer.assessment.target_texts import required_text
from designer.assets.translations import all_default_names, others_than
from designer.base.errors import DesignerError
from designer.base.processes import shared_work
from designer.base.quantities import SECONDS
from designer.base.texts import Message, Translator, msg, msg_n, with_label
from designer.cli.array_options import ARRAY_FACTS, add_array_options
from designer.cli.backup_option import BACKUP_KEYS, backup_commands, print_backup, read_backup_setting
from designer.cli.commands.import_columns import (
    add_column_options,
    column_choices,
    inventory_contents,
    naming_answers,
    note_guessed_encoding,
    print_tier_order,
    print_warnings,
)
from designer.cli.commands.import_target import add_selection_options
from designer.cli.considered import considered_document, print_considered
from designer.cli.console import Console
from designer.cli.exchange_rate import note_missing_exchange_rate
from designer.cli.improvements import print_proposal_advice
from designer.cli.out_of_date import print_out_of_date
from designer.cli.passages import add_text_options, with_own_texts
from designer.cli.price_options import add_price_options, read_price_options
from designer.cli.projects import add_project_options, find_design, prepare_project, refuse_onto_input
from designer.cli.service_option import add_service_option, service_commands, service_lines
from designer.cli.stationery_options import add_stationery_options, update_stationery
from designer.cli.usage import Options, UsageError, needs, shortened, whole
from designer.cli.write_options import add_write_options, with_stated_writes, write_lines
from designer.comparison.improvements.proposed import proposal_advice
from designer.comparison.improvements.search import cheaper_node_counts
from designer.comparison.proposal.first_place import with_best_first
from designer.comparison.proposal.propose import ProposedVariant, proposal_command, propose
from designer.comparison.proposal.summary import proposal_summary
from designer.costs.lost_prices import LostPrice, lost_prices, replaced_costs
from designer.editing.commands.today import NOT_RECOMMENDABLE, TODAY, MarkToday, today_text
from designer.editing.commands.variants import RecommendDesign
from designer.editing.hardware.change_lines import hardware_changes, size_changes
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact, SwapSites
from designer.editing.requirements.equipment_texts import site_name
from designer.editing.requirements.inventory_update.plan import (
    InventoryUpdate,
    UpdateFromInventory,
    plan_update,
    remembered_tiers,
)
from designer.editing.requirements.inventory_update.vm_update import HEADINGS
from designer.editing.requirements.out_of_date import (
    brought_up_to_date,
    can_be_sized,
    out_of_date_designs,
)
from designer.editing.requirements.primary_site import SITES_ALIKE, both_sites
from designer.editing.requirements.table import (
    ACCEPTED_STORAGE,
    DATA_REDUCTION,
    DISTANCE,
    ERA,
    GROWTH,
    HEADROOM,
    MAX_LINK,
    RESTART_ON_SITE,
    VCPU_RATIO,
)
from designer.editing.requirements.tier_commands import AssignTier, SetTier
from designer.editing.requirements.tiers import matching_vms
from designer.editing.requirements.update import last_import_of
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.importing.column_mapping import NO_CHOICES
from designer.importing.formats import read
from designer.importing.remembered import recalled
from designer.importing.target_options import MOST_HEADROOM_PERCENT
from designer.model.defaults.names import default_names_in
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.requirements import (
    CONFIRMED_REDUCTION,
    FEWEST_VCPUS_PER_CORE,
    MOST_GROWTH_PERCENT,
    MOST_VCPUS_PER_CORE,
    TIER_NAME_LENGTH,
    VENDOR_SUPPORT,
    AcceptedStorage,
    Tier,
    TierTargets,
)
from designer.model.site import SiteRole
from designer.persistence.clock import local_date
from designer.persistence.files import read_project
from designer.report.wording.outdated import can_outdate_texts, missing_bases, with_bases

FORMAT = "geocluster/update/1"
_YEAR_S = 31_536_000
_FACTS = {
    "growth": GROWTH,
    "vcpu_ratio": VCPU_RATIO,
    "headroom": HEADROOM,
    "distance_km": DISTANCE,
    "max_link_mbit": MAX_LINK,
    "era": ERA,
    "accept_storage": ACCEPTED_STORAGE,
    "restart_on_site": RESTART_ON_SITE,
    **ARRAY_FACTS,
}
_YES_OR_NO = {"yes": True, "no": False}


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("-o", "--output", metavar="OUT", required=True, about=msg("project file to write; may be FILE"))
    options.option("--inventory", metavar="INVENTORY", about=msg("newer inventory, read as in the last import"))
    options.whole("--growth", 0, MOST_GROWTH_PERCENT, metavar="PERCENT", about=msg("growth of the workload"))
    options.number(
        "--vcpu-ratio", FEWEST_VCPUS_PER_CORE, MOST_VCPUS_PER_CORE, metavar="RATIO", about=msg("vCPUs per core")
    )
    options.whole(
        "--headroom", 0, MOST_HEADROOM_PERCENT, metavar="PERCENT", about=msg("memory that stays free after a failure")
    )
    options.whole("--distance-km", 0, 40_000, metavar="KM", about=msg("distance between the sites; 0 is one location"))
    options.whole(
        "--max-link-mbit", 1, 10_000_000, metavar="RATE", about=msg("most bandwidth that can be had between the sites")
    )
    add_write_options(options)
    options.choice("--era", Era, about=msg("Windows Server version"))
    options.choice("--accept-storage", AcceptedStorage, about=msg("storage that the client accepts"))
    options.choice(
        "--restart-on-site", _YES_OR_NO, about=msg("whether a failed server's VMs must restart at their site")
    )
    add_array_options(options)
    about_confirm = msg("the server vendor supports S2D stretch, or the array vendor confirms the data reduction")
    options.choice("--confirm", (VENDOR_SUPPORT, CONFIRMED_REDUCTION), about=about_confirm)
    options.flag("--swap-sites", about=msg("make the secondary site the primary"))
    options.repeatable(
        "--tier", metavar="NAME=RTO_S,RPO_S|backup", read=_tier, about=msg("a tier and its targets for a lost site")
    )
    options.repeatable(
        "--in-tier", metavar="PATTERN=NAME", read=_assignment, about=msg("put the VMs whose names match into a tier")
    )
    add_service_option(options)
    about_backup = msg("a setting of the backup policy; the keys are {keys}", keys=BACKUP_KEYS)
    options.repeatable("--backup", metavar="KEY=VALUE|none", read=read_backup_setting, about=about_backup)
    options.option("--star", metavar="DESIGN|none", about=msg("the variant that you recommend, or none"))
    options.option("--today", metavar="DESIGN|none", about=msg("the variant that the client has today, or none"))
    options.flag("--follow", about=msg("let the automatic values follow, as in the window; set ones stay"))
    options.flag("--resize", about=msg("make all sizes automatic, size them anew, and rebalance the VMs"))
    options.flag("--propose", about=msg("then propose up to four variants, in place of unedited proposals"))
    add_column_options(options)
    add_selection_options(options)
    add_price_options(options)
    add_text_options(options)
    add_stationery_options(options)
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    stored, state = read_project(arguments.file, name=arguments.file)
    before = _with_today(stored, arguments, console.translator)
    update = _planned(before, arguments, console)
    stated = _stated_facts(arguments)
    prices = read_price_options(arguments, arguments.output, console, before.prices.product_list)
    # An answer's keys are those of the stored parts, so it is loaded before any other change.
    updated = _edited(prices.loaded_into(before, follows=False), update, stated, arguments, own=console.translator)
    updated, swap_text = _with_swapped_sites(updated) if arguments.swap_sites else (updated, None)
    updated = _with_star(updated, arguments.star)
    resized = _regenerated(updated, arguments)
    proposal = _proposal(resized, console) if arguments.propose else ()
    project = _with_proposal(resized, proposal) if proposal else resized
    project, text_lines = with_own_texts(_with_text_bases(before, project), arguments, console.translator)
    hints = _cheaper_count_hints(project, arguments, console.translator)
    stationery = update_stationery(project, arguments)
    note_missing_exchange_rate(project, console)
    console.put_after_answer(prepare_project(stationery.project, arguments.output, based_on=state))
    unmatched = _unmatched_patterns(updated, arguments)
    lost = _lost_prices(before, project, proposal)
    variants = [
        _reported(assess(design, project, local_date()), updated, hints.get(design.id), lost.get(design.id, ()))
        for design in project.designs
    ]
    out_of_date = out_of_date_designs(project, None)
    price_lines = prices.summary(before, project)
    if arguments.json:
        warnings = [*unmatched, *stationery.warnings]
        changes = _document(update, warnings, console) | prices.document(price_lines, console)
        changes["proposal"] = _proposal_document(resized, project, proposal, console) if proposal else None
        changes["also_considered"] = considered_document(project)
        changes["out_of_date"] = [design.id for design in out_of_date]
        changes["variants"] = [_variant_document(variant, console) for variant in variants]
        console.json({"format": FORMAT, "file": arguments.output, **changes})
        return 0
    _print_update(update, console)
    fact_lines = (*_fact_lines(project, arguments), *service_lines(project, arguments.service), swap_text)
    fact_lines += _restored_fact_lines(updated, resized)
    for line in filter(None, (*fact_lines, *price_lines, *text_lines, *stationery.report)):
        console.say(line)
    print_backup(project, arguments.backup, console)
    for line in (*_tier_lines(project), *unmatched) if arguments.tier or arguments.in_tier else ():
        console.say(line)
    print_out_of_date(out_of_date, console)
    if proposal:
        _print_proposal(resized, project, proposal, console)
    for variant in variants:
        _print_variant(variant, console, is_stale=variant.design in out_of_date)
    console.say(msg("Project written to {file}.", file=arguments.output))
    return 0


def _stated_facts(arguments: Namespace) -> dict[str, object]:
    """Return the values that the options give, by the fact's id."""
    options = vars(arguments) | {"restart_on_site": _YES_OR_NO.get(arguments.restart_on_site)}
    return {fact.id: options[name] for name, fact in _FACTS.items() if options[name] is not None}


def _unmatched_patterns(project: Project, arguments: Namespace) -> list[Message]:
    return [
        msg("No VM matches “{pattern}”.", pattern=shortened(pattern))
        for pattern, _ in arguments.in_tier
        if not any(matching_vms(design, pattern) for design in project.designs)
    ]


def _cheaper_count_hints(project: Project, arguments: Namespace, own: Translator) -> Mapping[str, Message]:
    wants_hints = (arguments.resize or arguments.follow) and not arguments.propose
    return cheaper_node_counts(project, default_names_in(own), today=local_date()) if wants_hints else {}


def _proposal(project: Project, console: Console) -> Sequence[ProposedVariant]:
    progress = partial(console.progress, msg("{title}:", title=msg("Proposing variants")))
    words = default_names_in(console.translator)
    with shared_work() as map_jobs:
        return propose(project, words=words, progress=progress, today=local_date(), map_jobs=map_jobs)


def _with_proposal(project: Project, proposal: Sequence[ProposedVariant]) -> Project:
    return with_best_first(revise(project, proposal_command(proposal)).project, proposal, local_date())


def _with_text_bases(before: Project, after: Project) -> Project:
    """Note what the architect's new texts were written for, if the update can have outdated them."""
    return with_bases(after, missing_bases(before)) if can_outdate_texts(before, after) else after


def _edited(
    before: Project,
    update: InventoryUpdate | None,
    stated: Mapping[str, object],
    arguments: Namespace,
    *,
    own: Translator,
) -> Project:
    ids = tuple(design.id for design in before.planned_designs)
    commands: list[Command] = [UpdateFromInventory(update, (own, *others_than(own.language)))] if update else []
    commands += (SetFact(key, fact_id, value) for fact_id, value in stated.items() for key in ids)
    if arguments.confirm:
        commands += (ConfirmAssumptions(key, (arguments.confirm,)) for key in ids)
    commands += backup_commands(before, arguments.backup)
    updated = revise(before, MacroCommand(tuple(commands), msg("Update from inventory")), follows=False).project
    updated = with_stated_writes(updated, arguments)
    of_vms = (*_tier_commands(updated, arguments), *service_commands(updated, arguments.service))
    return revise(updated, MacroCommand(of_vms, msg("Tiers")), follows=False).project


def _regenerated(project: Project, arguments: Namespace) -> Project:
    if arguments.resize:
        command = Regenerate(tuple(design.id for design in project.designs), releases_sizes=True)
    elif arguments.follow:
        command = Regenerate(tuple(design.id for design in project.designs if can_be_sized(design)))
    else:
        return project
    return revise(project, command, follows=False).project


def _lost_prices(before: Project, after: Project, proposal: Sequence[ProposedVariant]) -> dict[str, list[LostPrice]]:
    """Return them by the id of the variant that is there now. A new proposal reports those of the one it replaces."""
    successors = dict(proposal_command(proposal).successors)
    lost = {}
    for design in before.designs:
        successor = successors.get(design.id, design)
        if successor is not None:
            lost[successor.id] = lost_prices(before, after, design.id, successor.id)
            lost[successor.id] += replaced_costs(before, after, design.id, successor.id)
    return lost


class _ReportedVariant(Struct, frozen=True):
    """``hint`` says that another node count is cheaper."""

    design: Design
    hardware_changes: Sequence[Message]
    fit: VariantFit
    hint: Message | None
    lost_prices: Sequence[LostPrice]


def _reported(
    variant: Assessment, before: Project, hint: Message | None, lost: Sequence[LostPrice]
) -> _ReportedVariant:
    """A variant that was not there ``before`` has no hardware changes."""
    design = variant.design
    earlier = next((other for other in before.designs if other.id == design.id), design)
    fit = fit_of(variant)
    return _ReportedVariant(design, hardware_changes(earlier, design), fit, hint, lost)


def _variant_document(variant: _ReportedVariant, console: Console) -> dict[str, object]:
    return {
        "design": variant.design.id,
        "label": variant.design.label,
        "hardware_changes": list(map(console.text, variant.hardware_changes)),
        "lost_prices": [console.text(lost.text) for lost in variant.lost_prices],
        "too_small": variant.fit.state is FitState.TOO_SMALL,
        "meets_targets": variant.fit.meets_targets,
        "errors": list(map(console.text, variant.fit.errors)),
        "cheaper_node_count": None if variant.hint is None else console.text(variant.hint),
    }


def _print_variant(variant: _ReportedVariant, console: Console, *, is_stale: bool) -> None:
    paragraphs = [(msg("Resized."), *variant.hardware_changes)] if variant.hardware_changes else []
    paragraphs += [(lost.text,) for lost in variant.lost_prices]
    paragraphs.append(variant.fit.lines)
    if is_stale and (due := size_changes(variant.design, brought_up_to_date(variant.design))):
        paragraphs.append((msg("--follow would change:"), *due))
    for head, *items in paragraphs:
        console.say(with_label(variant.design.label, head))
        for item in items:
            console.item(item)
    if variant.hint is not None:
        console.item(variant.hint)


def _print_proposal(before: Project, after: Project, proposal: Sequence[ProposedVariant], console: Console) -> None:
    for line in _proposal_lines(before, proposal):
        console.say(line)
    print_proposal_advice(proposal_advice(after, proposal, default_names_in(console.translator)), console)
    print_considered(after, console)


def _proposal_lines(before: Project, proposal: Sequence[ProposedVariant]) -> list[Message]:
    return [*proposal_summary(before, proposal), *(proposed.reason for proposed in proposal if proposed.reason)]


def _proposal_document(
    before: Project, after: Project, proposal: Sequence[ProposedVariant], console: Console
) -> dict[str, object]:
    command = proposal_command(proposal)
    lines = (
        *_proposal_lines(before, proposal),
        *proposal_advice(after, proposal, default_names_in(console.translator)),
    )
    return {
        "added": [design.id for design in command.added],
        "replaced": [{"design": old_id, "by": design.id} for old_id, design in command.successors if design],
        "removed": [old_id for old_id, design in command.successors if design is None],
        "kept": [proposed.design.id for proposed in proposal if proposed.design and not proposed.is_new],
        "text": list(map(console.text, lines)),
    }


def _fact_lines(project: Project, arguments: Namespace) -> Iterator[Message]:
    stated = _stated_facts(arguments)
    for fact in (fact for fact in _FACTS.values() if fact.id in stated):
        shown = fact.text(stated[fact.id]) if any(map(fact.read, project.designs)) else msg("applies to no variant")
        yield with_label(fact.title, shown)
    yield from write_lines(project, arguments)
    if arguments.star is not None and project.recommended is not None:
        yield msg("{label} has the star.", label=project.design(project.recommended).label)
    elif arguments.star is not None:
        yield msg("No variant has the star.")
    if arguments.today is not None:
        yield today_text(project)
    if arguments.confirm == VENDOR_SUPPORT:
        yield msg("The server vendor's support for S2D stretch is confirmed.")
    elif arguments.confirm:
        yield with_label(DATA_REDUCTION.title, msg("confirmed by the vendor"))


def _restored_fact_lines(before: Project, resized: Project) -> tuple[Message, ...]:
    """Name the figures of an older project's first sizing that resizing has made requirements again."""
    lines = []
    for old, new in zip(before.designs, resized.designs, strict=True):
        restored = (fact for fact in (GROWTH, VCPU_RATIO) if fact.read(old) != fact.read(new))
        lines += [with_label(fact.title, fact.text(fact.read(new)[""])) for fact in restored]
    return tuple(dict.fromkeys(lines))


def _with_today(project: Project, arguments: Namespace, own: Translator) -> Project:
    """Mark Today before all else, so that the other options leave it alone. Refuse a project without variants."""
    if not project.designs:
        raise DesignerError("project-empty", msg("The project {name} has no design yet.", name=arguments.file))
    if arguments.today is None:
        return project
    design_id = None if arguments.today == "none" else find_design(project, arguments.today).id
    return revise(project, MarkToday(design_id, own.render(TODAY)), follows=False).project


def _with_star(project: Project, name: str | None) -> Project:
    if name is None:
        return project
    design_id = None if name == "none" else find_design(project, name).id
    if design_id and project.design(design_id).is_today:
        raise DesignerError("today-starred", NOT_RECOMMENDABLE)
    return revise(project, RecommendDesign(design_id), follows=False).project


def _with_swapped_sites(project: Project) -> tuple[Project, Message]:
    """Follow the first variant that knows both sites. If there is none, the command refuses."""
    new = (design for design in project.designs if not design.is_in_service)
    knowing = (design for design in new if both_sites(design, project.designs))
    swapped = revise(
        project, SwapSites(next(knowing, project.designs[0]).id, all_default_names()), follows=False
    ).project
    if swapped == project:
        return project, SITES_ALIKE
    primary = site_name(SiteRole.PRIMARY, swapped.designs)
    return swapped, msg("The sites were swapped. The primary site is called “{name}”.", name=primary)


def _tier(text: str) -> Tier:
    found = re.fullmatch(
        rf"([^=]{{1,{TIER_NAME_LENGTH}}}?) ?= ?(?:backup|([^,]+),([^,]+))", " ".join(text.split()), re.IGNORECASE
    )
    if found is None or not found[1].isprintable():
        message = msg(
            "--tier takes NAME=RTO_S,RPO_S or NAME=backup, with a name of up to {most} characters, not “{text}”.",
            most=TIER_NAME_LENGTH,
            text=shortened(text),
        )
        raise UsageError("usage", message)
    if found[2] is None:
        return Tier(name=found[1], from_backup=True)
    rto_s = whole("--tier RTO_S", 0, _YEAR_S, SECONDS)(found[2])
    rpo_s = whole("--tier RPO_S", 0, _YEAR_S, SECONDS)(found[3])
    return Tier(name=found[1], site=TierTargets(rto_s=rto_s, rpo_s=rpo_s))


def _assignment(text: str) -> tuple[str, str]:
    pattern, _, name = text.rpartition("=")
    if not pattern.strip():
        raise UsageError("usage", msg("--in-tier takes PATTERN=NAME, not “{text}”.", text=shortened(text)))
    return pattern, " ".join(name.split())


def _tier_commands(project: Project, arguments: Namespace) -> Iterator[Command]:
    """A known tier keeps its targets for a failed component."""
    known = (*arguments.tier, *(tier for design in project.designs for tier in design.cluster.requirements.tiers))
    for _, name in arguments.in_tier:
        if name and name.casefold() not in {tier.name.casefold() for tier in known}:
            message = msg("There is no tier “{name}”; define it with --tier.", name=shortened(name))
            raise UsageError("tier-unknown", message)
    for design in project.designs:
        for tier in arguments.tier:
            old = design.cluster.requirements.tier_named(tier.name) or tier
            yield SetTier(design.id, tier.evolve(component=old.component))
        yield from (AssignTier(design.id, *assignment) for assignment in arguments.in_tier)


def _tier_lines(project: Project) -> Iterator[Message]:
    design = max(project.designs, key=lambda design: len(design.vms))
    for tier in design.cluster.requirements.tiers:
        vms = msg_n("{n} VM", "{n} VMs", sum(vm.tier == tier.name for vm in design.vms))
        targets = required_text(design, tier, FailureCase.SITE)
        yield msg("{name}: {vms}; after a lost site: {targets}", name=tier.name, vms=vms, targets=targets)


def _planned(project: Project, arguments: Namespace, console: Console) -> InventoryUpdate | None:
    """The options correct the remembered answers."""
    choices, answers = column_choices(arguments), last_import_of(project).answers
    selection = answers.evolve(
        clusters=tuple(arguments.cluster) or answers.clusters,
        excluded=tuple(dict.fromkeys((*answers.excluded, *arguments.exclude_vm))),
        switched_off=arguments.switched_off or answers.switched_off,
        with_appliances=arguments.with_appliances or answers.with_appliances,
    )
    if arguments.inventory is None:
        if choices != NO_CHOICES or selection != answers or arguments.encoding:
            raise UsageError("usage", needs("update", "--inventory"))
        return None
    refuse_onto_input(arguments.output, arguments.inventory)
    contents, kind, remembered = recalled(inventory_contents(arguments, console), answers)
    note_guessed_encoding(contents, console)
    choices = remembered.updated(remembered_tiers(project)).updated(choices)
    with naming_answers(console):
        return plan_update(project, read(contents, kind, choices)[1], selection)


def _document(update: InventoryUpdate | None, unmatched: list[Message], console: Console) -> dict[str, object]:
    listings = (update.changes.added, update.changes.removed, update.changes.changed) if update else ((), (), ())
    added, removed, changed = ([{"name": name, "text": console.text(text)} for name, text in vms] for vms in listings)
    warnings = list(map(console.text, (*(update.warnings if update else ()), *unmatched)))
    return {"added": added, "removed": removed, "changed": changed, "warnings": warnings}


def _print_update(update: InventoryUpdate | None, console: Console) -> None:
    if update is None:
        return
    if rows := update.changes.rows:
        console.table(HEADINGS, rows)
        console.line("")
    for line in (update.changes.summary, update.changes.totals):
        console.say(line)
    print_tier_order(max(update.designs, key=lambda design: len(design.vms)), console)
    print_warnings(update.warnings, update.questions, console)
    console.line("")
