"""``geocluster configure``: run the Cluster Enabler wizard with its defaults."""

from argparse import Namespace

from designer.analysis.sources import titled
from designer.base.texts import msg, msg_n
from designer.cli.console import Console
from designer.cli.projects import PreparedOutput, add_project_options, named_place, open_design, refuse_onto_input
from designer.cli.usage import Options
from designer.editing.cluster_enabler.configure import ConfigureEnabler
from designer.editing.cluster_enabler.discovery import Discovery, NodeView, discover
from designer.editing.cluster_enabler.obstacles import STAGE_LABELS, Obstacle
from designer.editing.cluster_enabler.services import default_choices, detect_services
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.model.project import Project
from designer.persistence.codec import encode
from designer.report.wording.outdated import missing_bases, with_bases
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.options import policy_of

FORMAT = "geocluster/configure/1"


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option("-o", "--output", metavar="OUT", required=True, about=msg("project file to create"))
    options.choice(
        "--policy",
        FailoverPolicy,
        about=msg("Cluster Enabler failover policy for all groups (default: as in the design)"),
    )
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    named_place(arguments.output)
    refuse_onto_input(arguments.output, arguments.file)
    project, design = open_design(arguments.file, arguments.design, console)
    choices = default_choices(design, FailoverPolicy(arguments.policy) if arguments.policy else None)
    discovery = discover(design, choices)
    needless = next((obstacle for obstacle in discovery.obstacles if obstacle.code == "not-needed"), None)
    if needless:  # no failure: a script can run the command on any design and go on with its output
        discovery = Discovery(discovery.nodes, ())
    after = design
    if not discovery.blocking:
        result = project
        if not needless:
            result = ConfigureEnabler(design.id, choices).apply(with_bases(project, missing_bases(project)))
        after = result.design(design.id)
        console.put_after_answer(PreparedOutput(encode(result), arguments.output, keep_backup=True))
    if arguments.json:
        output = None if discovery.blocking else arguments.output
        console.json(_document(project, design, after, discovery, output=output) | {"needed": needless is None})
    elif needless:
        console.say(needless.message)
        console.say(msg("{file} is an unchanged copy of the project.", file=arguments.output))
    else:
        _print_discovery(console, design, discovery)
        for obstacle in discovery.obstacles:
            _print_obstacle(console, project, obstacle)
        if discovery.blocking:
            console.say(
                msg_n(
                    "{n} obstacle; nothing was written.", "{n} obstacles; nothing was written.", len(discovery.blocking)
                )
            )
        else:
            _print_changes(console, design, after, arguments.output)
    return 1 if discovery.blocking else 0


def _installed(before: Design, after: Design) -> list[str]:
    return [node.id for node in after.nodes if node != before.node(node.id)]


def _changed_groups(before: Design, after: Design) -> list[str]:
    return [group.id for group in after.groups if group != before.find(group.id)]


def _print_discovery(console: Console, design: Design, discovery: Discovery) -> None:
    rows = []
    for view in discovery.nodes:
        node = design.name_of(view.node)
        for seen in view.arrays:
            counts = (seen.paths, len(seen.luns), sum(lun.writable for lun in seen.luns))
            rows.append((node, design.name_of(seen.array), *map(str, counts)))
        if not view.arrays:
            rows.append((node, "–", "0", "0", "0"))
    if rows:
        console.table((msg("server"), msg("array"), msg("paths"), msg("LUNs"), msg("writable LUNs")), rows)
        console.line("")


def _print_obstacle(console: Console, project: Project, obstacle: Obstacle) -> None:
    stage, message = STAGE_LABELS[obstacle.stage], obstacle.message
    console.say(
        msg("Obstacle in step “{stage}”: {message}", stage=stage, message=message)
        if obstacle.blocking
        else msg("Warning in step “{stage}”: {message}", stage=stage, message=message)
    )
    console.item(obstacle.remedy)
    for pairing in obstacle.pairings:
        sources = tuple(map(titled, pairing.references))
        console.item(msg("Supported: {pairing} ({sources}).", pairing=pairing.text, sources=sources))
    for fix in obstacle.fixes:
        console.item(msg("Fix in the wizard: {fix}", fix=fix.label(project)))
    console.item(msg("Source: {source}", source=obstacle.source_text))
    console.line("")


def _print_changes(console: Console, before: Design, after: Design, output: str) -> None:
    if nodes := _installed(before, after):
        console.say(msg("Installed the Cluster Enabler service on {nodes}.", nodes=named(after, nodes)))
    if groups := _changed_groups(before, after):
        console.say(msg("Configured the groups {groups}.", groups=named(after, groups)))
    if skipped := [service.vm for service in detect_services(after) if not service.clustered]:
        console.say(msg("Skipped, because not clustered: {vms}.", vms=named(after, skipped)))
    if after == before:
        console.say(msg("Everything was already configured; nothing changed."))
    enabler = after.cluster.enabler
    console.say(
        msg(
            "{file}: design {label} with {product} {version}, policy {policy}.",
            file=output,
            label=after.label,
            product="Cluster Enabler" if enabler.product is EnablerProduct.NONE else name_of_choice(enabler.product),
            version=enabler.version,
            policy=enabler.policy.value,
        )
    )


def _document(
    project: Project, before: Design, after: Design, discovery: Discovery, *, output: str | None
) -> dict[str, object]:
    enabler = after.cluster.enabler
    policies = {group.vm: policy_of(after, group).value for group in after.groups}
    return {
        "format": FORMAT,
        "file": output,
        "design": after.id,
        "changed": after != before,
        "product": enabler.product.value,
        "version": enabler.version,
        "policy": enabler.policy.value,
        "installed": _installed(before, after),
        "configured": _changed_groups(before, after),
        "nodes": [_node(view) for view in discovery.nodes],
        "services": [
            {
                "id": service.vm,
                "name": service.name,
                "kind": after.vm(service.vm).kind.value,
                "group": service.group,
                "luns": list(service.luns),
                "configured": service.configured,
                "policy": policies.get(service.vm),
            }
            for service in detect_services(after)
        ],
        "obstacles": [_obstacle(project, obstacle) for obstacle in discovery.blocking],
        "warnings": [_obstacle(project, obstacle) for obstacle in discovery.obstacles if not obstacle.blocking],
    }


def _node(view: NodeView) -> dict[str, object]:
    arrays = []
    for seen in view.arrays:
        luns = [{"id": lun.lun, "side": lun.side or None, "writable": lun.writable} for lun in seen.luns]
        arrays.append({"id": seen.array, "link": seen.link, "paths": seen.paths, "luns": luns})
    return {"id": view.node, "arrays": arrays}


def _obstacle(project: Project, obstacle: Obstacle) -> dict[str, object]:
    return {
        "code": obstacle.code,
        "stage": obstacle.stage.value,
        "subjects": list(obstacle.subjects),
        "message": str(obstacle.message),
        "remedy": str(obstacle.remedy),
        "sources": list(obstacle.references),
        "pairings": [
            {"product": pairing.product.value, "text": str(pairing.text), "sources": list(pairing.references)}
            for pairing in obstacle.pairings
        ],
        "fixes": [str(fix.label(project)) for fix in obstacle.fixes],
    }
