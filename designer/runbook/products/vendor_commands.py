"""The vendors' procedures for active-active arrays, by product id. See docs/storage/active-active.md.

A command is listed only if the vendor's documentation or source shows it. Everything else is a checklist item.
"""

from enum import Enum, auto

from msgspec import Struct

from designer.base.texts import Message, as_message, msg
from designer.runbook.quoting import quoted


class ArraySide(Enum):
    """The array that takes an instruction. ``HERE`` is or becomes the preferred side, and ``THERE`` is the other."""

    HERE = auto()
    THERE = auto()
    BOTH = auto()
    DESTINATION = auto()

    def named(self, here: str, there: str) -> Message:
        if self is ArraySide.DESTINATION:
            return msg("{here} or {there}, whichever is the destination", here=here, there=there)
        names = {ArraySide.HERE: (here,), ArraySide.THERE: (there,), ArraySide.BOTH: (here, there)}
        return as_message(names[self])


class Instruction(Struct, frozen=True):
    """One step of a vendor's procedure: checklist items, then a command template with one command per line.

    In the template, ``{name}`` is the replicated unit, ``{here}`` and ``{there}`` are the arrays, and ``<…>`` is a
    value that the design does not hold.
    """

    points: tuple[Message, ...] = ()
    command: str = ""
    on: ArraySide = ArraySide.HERE
    references: tuple[str, ...] = ()


class ArrayCommands(Struct, frozen=True):
    """The instructions of one product; None where it needs none or none is known.

    ``over_fibre_channel`` adds to ``connect`` on such a link. ``cloud_mediator`` replaces ``mediator`` for the vendor's
    cloud service. ``survive`` follows a failover. ``resume`` restarts pairs that the simulation leaves stopped, whereas
    ``recover`` and ``restore`` are due after every failover: the first resynchronises, the second returns the roles.
    """

    connect: Instruction | None = None
    over_fibre_channel: Instruction | None = None
    mediator: tuple[Instruction, ...] = ()
    cloud_mediator: tuple[Instruction, ...] = ()
    mirror: Instruction | None = None
    prefer: Instruction | None = None
    show: Instruction | None = None
    survive: Instruction | None = None
    resume: Instruction | None = None
    recover: Instruction | None = None
    restore: Instruction | None = None
    host_type: Instruction | None = None


_PURE = ArrayCommands(
    connect=Instruction((msg("Connect the arrays for synchronous replication."),), references=("S183",)),
    mediator=(
        Instruction(
            (msg("Note the mediator's address. A pod uses Pure's cloud service unless this address is set on it."),),
            references=("S183",),
        ),
    ),
    cloud_mediator=(
        Instruction((msg("Both arrays reach Pure's cloud service, which pods use by default."),), references=("S183",)),
    ),
    mirror=Instruction(
        (
            msg("Put these volumes into one pod on one array, and set its mediator and its failover preference."),
            msg("Then stretch the pod to the other array."),
        ),
        references=("S80", "S183"),
    ),
    prefer=Instruction((msg("Set the failover preference of each pod to this array."),), references=("S80",)),
)

_LOCAL_NAME = msg("Use each group's name as this array shows it; it can differ between the arrays.")
_HPE = ArrayCommands(
    host_type=Instruction((msg("Give every host persona 15 (WindowsServer), on both arrays."),), references=("S587",)),
    connect=Instruction(
        (msg("Start Remote Copy on each array, and create a target for the other array with all of its links."),),
        references=("S181",),
    ),
    mediator=(
        Instruction((msg("Add the Quorum Witness to the Remote Copy targets, and start it."),), references=("S82",)),
    ),
    mirror=Instruction(
        (
            msg("Create each Remote Copy group in synchronous mode, add its volumes, and start it."),
            msg("Both copies of a volume must have the same WWN; otherwise the servers see two disks."),
            msg("Set the policies. Without auto_recover, a group stays stopped after a link failure."),
        ),
        "setrcopygroup pol path_management {name}\n"
        "setrcopygroup pol auto_failover {name}\n"
        "setrcopygroup pol auto_recover {name}",
        references=("S181", "S182"),
    ),
    prefer=Instruction(
        (msg("Switch over only the groups whose role on this array is Primary."), _LOCAL_NAME),
        "setrcopygroup switchover {name}",
        ArraySide.THERE,
        ("S181",),
    ),
    show=Instruction(command="showrcopy", references=("S182",)),
    recover=Instruction(
        (msg("Recover the groups that are Primary-Rev and Stopped. Until then, they do not replicate."), _LOCAL_NAME),
        "setrcopygroup recover {name}",
        ArraySide.THERE,
        ("S182",),
    ),
    restore=Instruction(
        (msg("Restore the groups that are Primary-Rev and Synced. They become Secondary on this array."), _LOCAL_NAME),
        "setrcopygroup restore {name}",
        ArraySide.THERE,
        ("S182",),
    ),
)

_NETAPP = ArrayCommands(
    host_type=Instruction(
        (msg("The igroups and the LUNs of the VMs have the OS type hyper_v."),), references=("S588",)
    ),
    connect=Instruction(
        (
            msg("Both arrays run ONTAP 9.15.1 or later and have the SnapMirror synchronous licence."),
            msg("Peer the ONTAP clusters in the default IPspace, and then peer their SVMs."),
        ),
        references=("S180",),
    ),
    mediator=(
        Instruction(
            (msg("Install the mediator's CA certificate on both arrays before you add the mediator."),),
            "security certificate install -type server-ca -vserver <CLUSTER-NAME>",
            ArraySide.BOTH,
            ("S180",),
        ),
        Instruction(
            command="snapmirror mediator add -mediator-address <ADDRESS-of-mediator> -peer-cluster <NAME-of-{there}> "
            "-username <USER>\nsnapmirror mediator show",
            references=("S180",),
        ),
    ),
    cloud_mediator=(
        Instruction(
            (
                msg("The cloud mediator needs ONTAP 9.17.1 or later."),
                msg("In the NetApp Console, create a service account with the ONTAP Mediator Setup Role."),
            ),
            "snapmirror mediator add -peer-cluster <NAME-of-{there}> -type cloud -bluexp-org-id <ORGANIZATION-ID> "
            "-service-account-client-id <CLIENT-ID> -use-http-proxy-local <true|false> "
            "-use-http-proxy-remote <true|false>\nsnapmirror mediator show",
            references=("S180",),
        ),
    ),
    mirror=Instruction(
        (msg("For each source volume, first create a volume of type DP on the destination array."),),
        "snapmirror create -source-path <SVM-of-{here}>:/cg/{name} -destination-path <SVM-of-{there}>:/cg/{name} "
        "-cg-item-mappings <VOLUME>:@<VOLUME> -policy AutomatedFailOverDuplex\n"
        "snapmirror initialize -destination-path <SVM-of-{there}>:/cg/{name}",
        ArraySide.THERE,
        ("S180",),
    ),
    prefer=Instruction(
        (msg("The mediator is connected and in quorum, and no volume move or storage failover is running."),),
        "snapmirror failover start -destination-path <SVM-of-{here}>:/cg/{name}\nsnapmirror failover show",
        references=("S180",),
    ),
    show=Instruction(command="snapmirror show", on=ArraySide.DESTINATION, references=("S180",)),
    survive=Instruction(
        (msg("After a failover, rescan the storage paths on the servers."),),
        "snapmirror failover show",
        references=("S180",),
    ),
)

_SRDF_METRO = ArrayCommands(
    connect=Instruction(
        (msg("Check that both arrays are licensed for SRDF/Metro, and create an empty SRDF group on each."),),
        references=("S184",),
    ),
    mirror=Instruction(
        (
            msg("Create the device pairs as SRDF/Metro pairs with R1 on this array, and establish them."),
            msg("Without a witness, specify Device Bias whenever you establish the pairs."),
        ),
        references=("S184",),
    ),
    resume=Instruction(
        (
            msg("Resynchronise the pairs from the array that stayed online, as Dell's guide describes."),
            msg("Without a witness, specify Device Bias whenever you establish the pairs."),
        ),
        references=("S184",),
    ),
)

_POWERSTORE = ArrayCommands(
    connect=Instruction((msg("Add the other array as a remote system."),), references=("S185",)),
    over_fibre_channel=Instruction(
        (msg("Replication over Fibre Channel needs PowerStoreOS 4.4 or later; zone the arrays to each other first."),),
        references=("S185",),
    ),
    mirror=Instruction(
        (msg("Configure each volume as a metro volume from this array, which makes it the preferred side."),),
        references=("S86",),
    ),
    prefer=Instruction(
        (msg("Modify the role of each metro session so that this array is preferred."),), references=("S86",)
    ),
)

_DETACH_RULE = "set-detach-rule winner --cluster <NAME-of-{here}> --delay <SECONDS>s"
_IN_CONTEXT = msg("Set the detach rule in the context of each consistency group; by default, no side wins.")
_VPLEX = ArrayCommands(
    mirror=Instruction(
        (msg("Create the distributed volumes, and add them to consistency groups that both arrays see."), _IN_CONTEXT),
        _DETACH_RULE,
        references=("S186",),
    ),
    prefer=Instruction((_IN_CONTEXT,), _DETACH_RULE, references=("S186",)),
    recover=Instruction(
        (msg("If a consistency group reports requires-resume-at-loser, resume it as Dell's guide describes."),),
        references=("S186",),
    ),
)

ARRAY_COMMANDS = {
    "activecluster": _PURE,
    "peer-persistence": _HPE,
    "snapmirror-active-sync": _NETAPP,
    "srdf-metro": _SRDF_METRO,
    "powerstore-metro": _POWERSTORE,
    "vplex-metro": _VPLEX,
}


def commands_of(product_id: str) -> ArrayCommands:
    return ARRAY_COMMANDS.get(product_id, ArrayCommands())


def filled(template: str, **names: str) -> str:
    """Insert the names into a template, and quote every argument that holds a name or a placeholder."""
    return "\n".join(
        " ".join(quoted(word.format(**names)) if "{" in word or "<" in word else word for word in line.split())
        for line in template.split("\n")
    )
