"""The conclusions about a campus cluster say "rack" where those about other clusters say "site"."""

from dataclasses import replace

from designer.base.texts import Message, Param, msg, msg_in, msg_n
from designer.model.design import Design

_FOR_RACKS = {
    "a site": msg_in("what fails", "a rack"),
    "both sites": msg("both racks"),
    "A site fails": msg("A rack fails"),
    "A site, then a node": msg("A rack, then a node"),
    "If a site fails": msg("If a rack fails"),
    "when a site fails": msg("when a rack fails"),
    "when a site and then a node fail": msg("when a rack and then a node fail"),
    "has more memory for the VMs when a site fails": msg("has more memory for the VMs when a rack fails"),
    "restarts the VMs on site {when}": msg("restarts the VMs in the same rack {when}", when=""),
    "{n} VM restarts on site": msg_n("{n} VM restarts in its rack", "{n} VMs restart in their rack", 0),
    "{n} server at each site": msg_n("{n} server in each rack", "{n} servers in each rack", 0),
    "{n} server at the primary site and {secondary} at the secondary": msg_n(
        "{n} server in the first rack and {secondary} in the second",
        "{n} servers in the first rack and {secondary} in the second",
        0,
        secondary=0,
    ),
    "The remaining site has less memory than the VMs demand.": msg(
        "The remaining rack has less memory than the VMs demand."
    ),
    "Give each site at least two nodes.": msg("Give each rack at least two nodes."),
    "Give the important VMs a high priority, or add memory or a node at each site.": msg(
        "Give the important VMs a high priority, or add memory or a node in each rack."
    ),
}
"""Each replacement takes the parameters of the text that it replaces."""


def worded_for(message: Message, *designs: Design) -> Message:
    """Return the message in terms of racks if all these designs are campus clusters, otherwise unchanged."""
    return _in_racks(message) if designs and all(design.pool is not None for design in designs) else message


def _in_racks(message: Message) -> Message:
    params = tuple((name, _param_in_racks(value)) for name, value in message.params)
    return replace(_FOR_RACKS.get(message.text, message), params=params)


def _param_in_racks(value: Param) -> Param:
    if isinstance(value, tuple):
        return tuple(_in_racks(item) if isinstance(item, Message) else item for item in value)
    return _in_racks(value) if isinstance(value, Message) else value
