"""The runbook's table of array commands, by product id. A product without an entry gets checklist items instead."""

from enum import StrEnum

from designer.base.record import record
from designer.model.reference.limits import Standing
from designer.runbook.quoting import quoted


class Tool(StrEnum):
    """The command set of a replication product; ``OTHER`` has only what :data:`ARRAY_COMMANDS` lists."""

    MIRRORVIEW = "MirrorView"
    SRDF = "SRDF"
    STORAGE_REPLICA = "Storage Replica"
    OTHER = "other"


TOOLS = {"mirrorview-ce": Tool.MIRRORVIEW, "srdf-ce": Tool.SRDF, "storage-replica": Tool.STORAGE_REPLICA}


@record
class ArrayCommands:
    """Command templates of an active-active product, one command per line; empty where none is known.

    ``{name}`` is the replicated unit, ``{here}`` the array that is or becomes the preferred side, and ``{there}`` the
    other. ``<…>`` is a value that the design does not hold.
    """

    connect: str = ""
    mediator: str = ""
    mirror: str = ""
    prefer: str = ""
    show: str = ""
    resume: str = ""
    references: tuple[str, ...] = ()
    standing: Standing = Standing.TO_VERIFY


ARRAY_COMMANDS = {
    "activecluster": ArrayCommands(
        connect="purearray connect --type sync-replication --management-address <ADDRESS-of-{there}> --connection-key",
        mirror="purepod create {name}\n"
        "purevol create --size <SIZE> {name}::<VOLUME>\n"
        "purepod add --array {there} {name}",
        prefer="purepod setattr --failover-preference {here} {name}",
        show="purepod list {name}",
    ),
    "peer-persistence": ArrayCommands(
        mediator="setrcopytarget witness create <ADDRESS-of-witness> {there}",
        mirror="creatercopygroup {name} {there}:sync\n"
        "admitrcopyvv <VOLUME> {name} {there}:<VOLUME>\n"
        "setrcopygroup pol auto_failover,path_management {name}\n"
        "startrcopygroup {name}",
        prefer="setrcopygroup switchover {name}",
        show="showrcopy groups {name}",
        resume="startrcopygroup {name}",
    ),
    "snapmirror-active-sync": ArrayCommands(
        mediator="snapmirror mediator add -mediator-address <ADDRESS-of-mediator> -peer-cluster {there} "
        "-username <USER>",
        mirror="snapmirror create -source-path <SVM-of-{here}>:/cg/{name} "
        "-destination-path <SVM-of-{there}>:/cg/{name} "
        "-cg-item-mappings <VOLUME>:@<VOLUME> -policy AutomatedFailOverDuplex\n"
        "snapmirror initialize -destination-path <SVM-of-{there}>:/cg/{name}",
        prefer="snapmirror failover start -destination-path <SVM-of-{here}>:/cg/{name}",
        show="snapmirror show",
        references=("S84",),
        standing=Standing.PUBLISHED,
    ),
    "srdf-metro": ArrayCommands(show="symrdf -g {name} query", resume="symrdf -g {name} establish"),
}


def commands_of(product_id: str) -> ArrayCommands:
    return ARRAY_COMMANDS.get(product_id, ArrayCommands())


def filled(template: str, **names: str) -> str:
    """Insert the names into a template, and quote every argument that holds a name or a placeholder."""
    return "\n".join(
        " ".join(quoted(word.format(**names)) if "{" in word or "<" in word else word for word in line.split())
        for line in template.split("\n")
    )
