"""Parse and normalise IP address fields and subnets."""

import re
from collections.abc import Iterator
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_interface, ip_network
from typing import Annotated

from pydantic import AfterValidator, Field
from pydantic_core import PydanticCustomError

from designer.base.frozen import INDIVIDUAL

Address = IPv4Address | IPv6Address
Subnet = IPv4Network | IPv6Network

_DHCP = "DHCP"
_MAX_LENGTH = 200


def _normalise_field(text: str) -> str:
    addresses = [_normalise_address(word) for word in _words(text)]
    if None in addresses:
        raise PydanticCustomError("ip_address", "no IP address")
    return ", ".join(dict.fromkeys(filter(None, addresses)))


def _words(text: str) -> list[str]:
    return text.replace(",", " ").replace(";", " ").split()


def _normalise_address(word: str) -> str | None:
    if word.upper() == _DHCP:
        return _DHCP
    try:
        return str(ip_interface(word).ip)
    except ValueError:
        return None


AddressText = Annotated[str, Field(max_length=_MAX_LENGTH), AfterValidator(_normalise_field), INDIVIDUAL]
"""Comma-separated IPv4 or IPv6 addresses, or DHCP; empty if none is planned yet.

A prefix length (10.0.0.5/24) is dropped, because it belongs to the network.
"""


def _normalise_domain(text: str) -> str:
    name = text.strip().removesuffix(".")
    if name and not all(re.fullmatch(r"(?!-)[\w-]{1,63}(?<!-)", label) for label in name.split(".")):
        raise PydanticCustomError("domain", "no DNS name")
    return name


DomainText = Annotated[str, Field(max_length=253), AfterValidator(_normalise_domain)]
"""A DNS name such as corp.example, or empty."""


def _normalise_wwpn(text: str) -> str:
    digits = re.sub(r"[\s:.-]", "", text).lower().removeprefix("0x")
    if not re.fullmatch(r"[0-9a-f]{16}", digits):
        raise PydanticCustomError("wwpn", "no WWPN")
    return ":".join(re.findall("..", digits))


Wwpns = Annotated[tuple[Annotated[str, AfterValidator(_normalise_wwpn)], ...], Field(max_length=64), INDIVIDUAL]
"""Fibre Channel port names, written as eight pairs of hexadecimal digits."""


def extract_addresses(text: str) -> str:
    """Extract from imported text as many addresses as fit in a field.

    Link-local addresses (169.254.x.x, fe80::x) are skipped.
    """
    words = (_normalise_address(word) for word in _words(text))
    addresses = dict.fromkeys(word for word in words if word and word != _DHCP and not ip_address(word).is_link_local)
    while len(shown := ", ".join(addresses)) > _MAX_LENGTH:
        addresses.popitem()
    return shown


@lru_cache(maxsize=8192)  # rules read every address at every edit
def addresses_in(text: str) -> tuple[Address, ...]:
    """Parse an address field, skipping DHCP."""
    return tuple(ip_interface(word).ip for word in _words(text) if word != _DHCP)


def subnets_in(text: str) -> tuple[Subnet, ...]:
    """Extract the subnets from free text such as “10.0.1.0/24 and 10.0.2.0/24”."""
    return tuple(_subnets(text))


def _subnets(text: str) -> Iterator[Subnet]:
    for word in _words(text):
        if "/" in word:
            try:
                yield ip_network(word, strict=False)
            except ValueError:
                continue
