"""Reads the names of equipment and the titles of actions back into the words of a scenario, such as ``node:p1``."""

from collections.abc import Iterator

from designer.base.texts import Message, Param
from designer.model.design import Design
from designer.model.scenario import Action
from tests.support.ledger.phrases import UntrueError, items_of

_PART_NAMES = {
    "server {name}": ("node", "nodes"),
    "all servers of {site}": ("nodes", "sites"),
    "the network of {site}": ("network", "sites"),
    "one host path of {site}": ("path", "sites"),
    "all server-to-array fabrics of {site}": ("fabric", "sites"),
    "all iSCSI paths of {site}": ("fabric", "sites"),
    "one drive of {name}": ("drive", "nodes"),
    "Cluster Enabler service on {name}": ("enabler", "nodes"),
    "guest OS of {name}": ("vm", "vms"),
    "service of {name}": ("vm", "vms"),
    "replication of {name}": ("pair", "luns"),
    "splitting {name}": ("split", "luns"),
    "R1/R2 swap of {name}": ("swap", "luns"),
    "reversal of the replication of {name}": ("swap", "luns"),
}
"""For each phrase, the kind of part, and the collection of the design that has its name."""
_WITHOUT_NAME = {
    "witness": "witness",
    "the witness": "witness",
    "the standby cluster's witness": "witness:standby",
    "ransomware attack": "ransomware",
    "mediator": "mediator",
    "the mediator": "mediator",
}
_WRAPPERS = {"{phrase!s}", "{site!s}", "{name}", "{together} together"}
_LINKS = {"{name} link", "witness link “{name}” from {site}"}
_SAN_LINK = "SAN link {node} – {array}"
PART_PHRASES = frozenset({*_PART_NAMES, *_WITHOUT_NAME, *_WRAPPERS, *_LINKS, _SAN_LINK})
MORE = "more"
"""Stands for each part that "and 2 more" leaves unnamed."""

ACTION_TITLES = {
    "Cancel all migrations": "cancel",
    "Cancel the migration of {name}": "cancel",
    "Migrate {name} to {node}": "migrate",
    "Quick-migrate {name} to {node}": "quick",
    "Move {vm} to {node}": "move",
    "Move volume {volume} to {node}": "move-volume",
    "Ransomware attack": "fail ransomware",
    "Restore the VMs from backup": "restore all",
    "Restore {name} from backup": "restore",
    "Prefer {name}": "prefer",
    "Drain {name}": "drain",
    "Evacuate {site}": "evacuate",
    "Give {name} a vote": "vote",
    "Remove the vote of {name}": "vote",
    "Resume {element}": "resume",
    "Clear the quarantine of {node}": "clear-quarantine",
    "Shut down {element}": "shutdown",
    "Start {element}": ("start", "repair vm"),
    "Fail the VMs back": "failback",
    "Test failover": "test-failover",
    "End the test failover": "end-test",
    "Planned failover": "planned-failover",
    "Fail over to the replicas": "failover",
    "Reverse replication": "reverse",
    "Move the witness to {site}": "move-witness",
    "Move the witness back": "move-witness",
    "Wait {time}": "wait",
    "Suspend the replication of {volumes}": "fail pair",
    "Resynchronize {volumes}": "repair pair",
    "Force quorum on {node}": "repair quorum",
    "Promote the replicas on {arrays}": "repair promote",
    "Promote {volume} on {array}": "repair promote",
    "Promote {n} volume on {arrays}": "repair promote",
    "Shut down {n} VM": "shutdown",
    "Start {n} VM": ("start", "repair vm"),
    "Move {n} volume to {nodes}": "move-volume",
    "Move {n} VM to {nodes}": ("migrate", "quick", "move"),
}
"""For each title, how the action's command begins."""


def parts_named(design: Design, phrase: Param) -> Iterator[str]:
    """Yield the parts that a phrase names. A degraded link ends with a tilde, and a resource stands for its group."""
    for item in items_of(phrase):
        if isinstance(item, str):
            yield _by_name(design, item)
        elif item.text in _WRAPPERS:
            yield from parts_named(design, item.params[0][1])
        elif item.text == "{n} more":
            yield from [MORE] * item.params[0][1]
        else:
            yield _described(design, item)


def _described(design: Design, phrase: Message) -> str:
    text, args = phrase.text, dict(phrase.params)
    if text in _WITHOUT_NAME:
        return _WITHOUT_NAME[text]
    if text in _PART_NAMES:
        kind, collection = _PART_NAMES[text]
        return f"{kind}:{_id_of(getattr(design, collection), *args.values())}"
    if text in _LINKS:
        return f"link:{_id_of(design.links(), args['name'], design)}"
    if text == _SAN_LINK:
        ends = _id_of(design.nodes, args["node"]), _id_of(design.arrays, args["array"])
        return "link:" + next((link.id for link in design.san_links if (link.node, link.array) == ends), "")
    if text.startswith("{line} with "):
        return f"{next(parts_named(design, args['line']))}~"
    if text == "adapter of {node} on {network}":
        return f"nic:{_id_of(design.nodes, args['node'])}/{_id_of(design.networks, args['network'])}"
    if text == "{resource} of {group}":
        return f"resource:{_id_of(design.groups, args['group'])}"
    raise UntrueError(f"no check knows the part “{text}”")


def _id_of(elements, name: str, design: Design | None = None) -> str:
    for element in elements:
        if name == (design.name_of(element.id) if design else element.name):
            return element.id
    raise UntrueError(f"the design has no such “{name}”")


def _by_name(design: Design, name: str) -> str:
    collections = {
        "node": design.nodes,
        "array": design.arrays,
        "site": design.sites,
        "switch": design.switches,
        "link": design.links(),
    }
    for kind, elements in collections.items():
        for element in elements:
            if design.name_of(element.id) == name:
                return f"{kind}:{element.id}"
    raise UntrueError(f"the design has no part “{name}”")


def pieces_of(design: Design, part: str) -> set[str]:
    """Return the pieces, as ``readings.broken_parts`` has them, that are all down if the part is."""
    kind, _, element_id = part.partition(":")
    if kind == "network":
        return {f"site:{element_id}"}
    if kind not in {"site", "nodes"}:
        return {part}
    nodes = {f"node:{node.id}" for node in design.nodes if node.site == element_id}
    arrays = {f"array:{array.id}" for array in design.arrays if array.site == element_id}
    return nodes if kind == "nodes" else {part, *nodes, *arrays}


def implied_by(design: Design, part: str) -> set[str]:
    """Return the pieces that a reader takes to be down with the part: all at a site, and all that a link carries."""
    kind, _, element_id = part.partition(":")
    implied = pieces_of(design, part)
    if kind == "link":
        implied |= {f"link:{link.id}" for link in design.replication_links if link.carried_by == element_id}
    if kind == "site":
        witness = design.witness
        if witness and (witness.site == element_id or f"array:{witness.array}" in implied):
            implied.add("witness")
        if design.replica is not None:
            implied.add("witness:standby")
        if design.mediator is not None and design.mediator.site == element_id:
            implied.add("mediator")
    return implied


def targets_of(action: Action) -> set[str]:
    """Return the parts that a failure or a repair names, as :func:`parts_named` writes them."""
    targets = set()
    for target in action.target.split("+"):
        part, tilde, _ = target.partition("~")
        targets.add(part.partition("/")[0] if part.startswith("resource:") else part + tilde)
    return targets


def _volumes_with_their_groups(design: Design, words: list[str]) -> list[str]:
    groups = {lun.consistency_group for lun in design.luns if lun.id in words} - {None}
    return [lun.id for lun in design.luns if lun.id in words or lun.consistency_group in groups]


def is_title_of(design: Design, title: Message, action: Action) -> bool:
    """Whether the title names this action: its kind, and no element that the action does not have."""
    if title.text == "“{name}”":
        return is_title_of(design, title.params[0][1], action)
    if title.text in {"Failure: {what}", "Degraded: {what}", "Repair: {what}"}:
        kind = "repair" if title.text.startswith("Repair") else "fail"
        return action.kind == kind and set(parts_named(design, title.params[0][1])) == targets_of(action)
    if title.text not in ACTION_TITLES:
        raise UntrueError(f"no check knows the action “{title.text}”")
    command = action.command.replace("repair failover", "failover")
    words = command.replace(":", " ").replace("/", " ").replace("+", " ").split()
    if not any(words[: len(start.split())] == start.split() for start in items_of(ACTION_TITLES[title.text])):
        return False
    counted = dict(title.params).get("volumes")
    if isinstance(counted, Message) and counted.params[0][1] != len(_volumes_with_their_groups(design, words)):
        return False
    names = {item for _, value in title.params for item in items_of(value) if isinstance(item, str)}
    own_names = {design.name_of(word) for word in words}
    is_for_several = "{n}" in title.text and bool(names)
    return not names.isdisjoint(own_names) if is_for_several else names <= own_names
