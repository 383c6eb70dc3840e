"""``geocluster import``: create a project from an inventory of hosts and VMs."""

from argparse import Namespace
from functools import partial
from pathlib import Path

from designer.assets.loader import COLLECTOR, resource_bytes
from designer.assets.translations import others_than
from designer.base.processes import shared_work
from designer.base.texts import Message, msg, msg_n
from designer.cli.array_options import add_array_options, with_array_sizing
from designer.cli.commands.import_columns import (
    add_column_options,
    column_choices,
    inventory_contents,
    mapping_document,
    naming_answers,
    note_guessed_encoding,
    print_mapping,
    print_tier_order,
    print_warnings,
    question_document,
)
from designer.cli.commands.import_target import (
    add_target_options,
    print_sizing,
    sizing_document,
    storage_of_hosts,
    target_of,
)
from designer.cli.considered import considered_document, print_considered
from designer.cli.console import Console
from designer.cli.exchange_rate import note_missing_exchange_rate
from designer.cli.improvements import print_proposal_advice
from designer.cli.price_options import PriceOptions, add_price_options, read_price_options
from designer.cli.projects import PreparedOutput, refuse_onto_input
from designer.cli.usage import Options, UsageError, needs
from designer.comparison.proposed_import import proposed_draft
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.templates import LoadTemplate
from designer.importing.diagrams.reading import DrawnReading
from designer.importing.diagrams.recognition import NOT_TAKEN
from designer.importing.draft import Draft, ImportOptions, Line, Reading
from designer.importing.formats import FORMATS, mapping_of, read
from designer.importing.import_summary import describe, stored_description
from designer.importing.inventory import Subject
from designer.importing.kinds import Format, InventoryKind
from designer.importing.workload import APPLIANCE
from designer.model.defaults.names import default_names_in
from designer.model.labels.role_texts import role_counts
from designer.model.prices import PriceList
from designer.model.project import Project, new_project
from designer.model.project_data.register import translations_of
from designer.persistence.codec import encode
from designer.report.templates.loading import load_clean_template

FORMAT = "geocluster/import/1"
_AUTO = "auto"
_MAX_SHOWN = 40


def add_options(options: Options) -> None:
    options.option("inventory", metavar="INVENTORY", nargs="?", about=msg("inventory export to read"))
    options.option("-o", "--output", metavar="OUT", about=msg("project file to create"))
    kinds = (_AUTO, *dict.fromkeys(known.kind.value for known in FORMATS))
    options.choice("--kind", kinds, default=_AUTO, about=msg("format of the export"))
    add_column_options(options)
    pattern = msg("hosts of this site, by name, cluster or datacenter, as in “esx-b*”; repeatable")
    options.repeatable("--primary", metavar="PATTERN", about=pattern)
    options.repeatable("--secondary", metavar="PATTERN", about=pattern)
    servers = msg("servers to import as VMs if the inventory does not distinguish them from hosts; repeatable")
    options.repeatable("--as-vm", metavar="PATTERN", about=servers)
    shapes = msg("shapes of a drawing to import as hosts; repeatable")
    options.repeatable("--as-host", metavar="PATTERN", about=shapes)
    options.flag("--anonymise", about=msg("replace names with numbered placeholders"))
    add_target_options(options)
    add_array_options(options)
    script = msg("only write the PowerShell script that collects the inventory of Hyper-V hosts and their cluster")
    options.option("--collector", metavar="OUT.ps1", about=script)
    options.option("--template", metavar="FILE", about=msg("saved template (.json) to start from"))
    add_price_options(options)
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    """Write the project and print an import summary, or only write the collector script."""
    if arguments.collector is not None:
        console.put_after_answer(PreparedOutput(resource_bytes(COLLECTOR), arguments.collector, keep_backup=True))
        console.say(msg("Script written to {file}. Run it on a cluster server.", file=arguments.collector))
        return 0
    missing = [name for name, value in (("INVENTORY", arguments.inventory), ("-o", arguments.output)) if not value]
    if missing:
        raise UsageError("usage", needs("import", ", ".join(missing)))
    target = target_of(arguments)
    refuse_onto_input(arguments.output, arguments.inventory)
    contents = inventory_contents(arguments, console)
    note_guessed_encoding(contents, console)
    kind = None if arguments.kind == _AUTO else InventoryKind(arguments.kind)
    file_format, reading = read(contents, kind, column_choices(arguments))
    options = ImportOptions(
        primary=tuple(arguments.primary),
        secondary=tuple(arguments.secondary),
        guests=tuple(arguments.as_vm),
        hosts=tuple(arguments.as_host),
        switched_off=arguments.switched_off,
        with_appliances=arguments.with_appliances,
        pseudonyms=arguments.anonymise,
        wording=default_names_in(console.translator),
        clusters=tuple(arguments.cluster),
        excluded=tuple(arguments.exclude_vm),
        target=target,
        storage=storage_of_hosts(arguments),
    )
    if isinstance(reading, DrawnReading):
        _refuse_options_for_lists(reading, options)
    template = _template_command(arguments)
    product_list = template.template.product_list if template else None
    prices = read_price_options(arguments, arguments.output, console, product_list, is_new=True)
    draft = _drafted(reading, options, _starting_prices(template, prices), console)
    title = file_format.product if arguments.anonymise else Path(arguments.inventory).stem
    project = with_array_sizing(_project(draft, file_format, title, console), arguments)
    if template is not None:
        project = template.apply(project)
        if warning := template.warning(project):
            console.note(warning)
    project, price_lines = prices.loaded_into_new(project)
    note_missing_exchange_rate(project, console)
    console.put_after_answer(PreparedOutput(encode(project), arguments.output, keep_backup=True))
    if arguments.json:
        document = _document(draft, file_format, arguments.output, console) | mapping_document(mapping_of(reading))
        document |= prices.document(price_lines, console)
        console.json(document | {"encoding": contents.encoding, "also_considered": considered_document(project)})
    else:
        print_mapping(mapping_of(reading), console)
        _print_summary(draft, arguments.output, console)
        for line in price_lines:
            console.say(line)
        print_proposal_advice(draft.advice, console)
        print_considered(project, console)
    return 0


def _template_command(arguments: Namespace) -> LoadTemplate | None:
    if arguments.template is None:
        return None
    refuse_onto_input(arguments.output, arguments.template)
    return LoadTemplate(load_clean_template(arguments.template))


def _refuse_options_for_lists(drawing: DrawnReading, options: ImportOptions) -> None:
    """Raise ``UsageError`` for an option that would have no effect on this drawing."""
    if options.target or options.clusters or options.excluded:
        message = msg("--nodes, --cluster and --exclude-vm need a list of VMs; {name} is a drawing.", name=drawing.name)
        raise UsageError("usage-sizing", message)
    if options.storage and drawing.holds_design:
        message = msg("{name} holds an exported design with its storage. Leave out --storage.", name=drawing.name)
        raise UsageError("usage-sizing", message)


def _drafted(reading: Reading, options: ImportOptions, prices: PriceList, console: Console) -> Draft:
    progress = partial(console.progress, msg("{title}:", title=msg("Proposing variants")))
    with naming_answers(console), shared_work() as map_jobs:
        return proposed_draft(reading, options, progress, prices, map_jobs=map_jobs, with_advice=True)


def _starting_prices(template: LoadTemplate | None, prices: PriceOptions) -> PriceList:
    project = template.apply(Project()) if template else Project()
    return prices.with_list(project).prices


def _project(draft: Draft, file_format: Format, title: str, console: Console) -> Project:
    own = console.translator
    description = console.text(stored_description(draft))
    first, *others = (design.evolve(description=design.description or description) for design in draft.designs)
    command = ImportDesign(
        first,
        file_format.product,
        tuple(map(console.text, draft.stored_assumptions)),
        translations_of((stored_description(draft), *draft.stored_assumptions), own, others_than(own.language)),
        others=tuple(others),
        estate=draft.estate,
        also_considered=draft.also_considered,
    )
    return command.apply(new_project(title, default_names_in(own)))


def _document(draft: Draft, file_format: Format, file: str, console: Console) -> dict[str, object]:
    return {
        "format": FORMAT,
        "file": file,
        "kind": file_format.kind.value,
        "design": draft.design.id,
        "label": draft.design.label,
        "nodes": [node.id for node in draft.design.nodes],
        "vms": [vm.id for vm in draft.design.vms],
        "tiers": [tier.name for tier in draft.design.cluster.requirements.tiers],
        "lines": [
            {
                "subject": line.subject.value,
                "name": line.name,
                "id": line.element_id,
                "site": None if line.site is None else line.site.value,
                "reason": None if line.reason is None else console.text(line.reason),
            }
            for line in draft.lines
        ],
        "assumptions": [console.text(assumption) for assumption in draft.assumptions],
        "warnings": [console.text(warning) for warning in draft.warnings],
        "questions": [question_document(question, console) for question in draft.questions],
        **sizing_document(draft),
    }


def _print_summary(draft: Draft, file: str, console: Console) -> None:
    hosts = [line for line in draft.taken if line.subject is Subject.HOST]
    if hosts:
        console.table((msg("host"), msg("server"), msg("site")), [_host_row(draft, line) for line in hosts])
        console.line("")
    if skipped := [line for line in draft.skipped if not draft.sizes or line.subject is not Subject.HOST]:
        shown = [(line.name, line.reason or "") for line in skipped[:_MAX_SHOWN]]
        if len(skipped) > _MAX_SHOWN:
            shown.append(("…", msg_n("{n} more", "{n} more", len(skipped) - _MAX_SHOWN)))
        console.table((msg("skipped"), msg("reason")), shown)
        console.line("")
    if any(line.reason == NOT_TAKEN for line in draft.skipped):
        console.say(msg("To take a skipped shape, name it with --as-host or --as-vm."))
        console.line("")
    if any(line.reason == APPLIANCE for line in draft.skipped):
        console.say(msg("To take VMware's appliances, add --with-appliances."))
        console.line("")
    console.say(msg("Assumptions (added to the assumptions register):"))
    for assumption in draft.assumptions:
        if assumption not in draft.warnings:
            console.item(assumption)
    console.line("")
    print_sizing(draft, console)
    print_tier_order(draft.design, console)
    print_warnings(draft.warnings, draft.questions, console)
    console.say(describe(draft))
    for design in draft.designs:
        console.say(
            msg(
                "{file}: design {label} ({id}) with {nodes} and {vms}.",
                file=file,
                label=design.label,
                id=design.id,
                nodes=msg_n("{n} server", "{n} servers", len(design.nodes)),
                vms=role_counts(design.vms),
            )
        )


def _host_row(draft: Draft, line: Line) -> tuple[Message | str, ...]:
    node = line.element_id or ""
    return line.name, node, draft.design.name_of(draft.design.node(node).site)
