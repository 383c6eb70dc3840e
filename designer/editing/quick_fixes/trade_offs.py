"""What a quick fix costs, by rule. Fixes that only correct a mistake are not listed."""

from designer.base.texts import Message, msg

_WITNESS_RACE = msg("Trade-off: if only the inter-site LAN fails, both sites race for the witness.")
_STATIC_MEMORY = msg("Trade-off: these VMs no longer return unused memory.")

TRADE_OFFS: dict[str, Message] = {
    "CL12": msg("Trade-off: after a repair, an administrator has to move the VMs back."),
    "CL17": _STATIC_MEMORY,
    "CL24": msg("Trade-off: VMs are restarted after a shorter network interruption."),
    "CL44": msg("Trade-off: the boot disk of an existing VM must be converted from MBR to GPT."),
    "ME05": _STATIC_MEMORY,
    "MG02": msg("Trade-off: VMs cannot use the newest processor instructions."),
    "MG08": msg("Trade-off: clients query DNS more often."),
    "QU03": _WITNESS_RACE,
    "QU04": _WITNESS_RACE,
    "QU05": _WITNESS_RACE,
    "QU12": msg("Trade-off: the quorum no longer adapts when servers fail one after another."),
    "QU16": msg("Trade-off: a failed server is detected later."),
}
