"""Ethernet switches, and the physical ports by which nodes are cabled to them (docs/networks.md)."""

from enum import StrEnum
from typing import Annotated

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText


class NetworkLayout(StrEnum):
    """Which traffic shares a node's team of two ports, and which has ports of its own."""

    CONVERGED = "converged"
    SEPARATE_STORAGE = "separate-storage"
    SEPARATE_ALL = "separate-all"


class Teaming(StrEnum):
    """How a node teams its ports: Switch Embedded Teaming (from 2016), LBFO (from 2012), or the adapter's driver."""

    SET = "set"
    LBFO = "lbfo"
    VENDOR = "vendor"


class Switch(Frozen):
    """A top-of-rack switch. ``peer`` is the switch at the other end of its peer link, which carries every VLAN.

    ``pfc`` means that priority flow control and ETS are set on its ports, as RoCE requires. Its speed is
    that of the ports cabled to it.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    site: IdText
    model: str = Field(default="", max_length=120)
    ports: int = Field(default=48, ge=1, le=1024)
    mtu: int = Field(default=9216, ge=1280, le=16_000)
    pfc: bool = False
    peer: IdText | None = None
    owned: Annotated[bool, INDIVIDUAL] = False
    automatic_ports: bool = False
    """Whether ``ports`` follows the cables. Entering the ports or a model ends that."""


class Port(Frozen):
    """A physical port of a node, on the adapter ``card`` of that number. Without a ``switch`` it has no cable."""

    name: str = Field(min_length=1, max_length=40)
    switch: IdText | None = None
    rate_mbit: int = Field(default=25_000, ge=1, le=1_000_000)
    card: int = Field(default=1, ge=1, le=16)
    teamed: bool = True
