"""IP addresses as a design names them: what a field takes, what it means, and who has which."""

from collections.abc import Iterator
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_interface, ip_network
from typing import Annotated

from pydantic import AfterValidator, Field
from pydantic_core import PydanticCustomError

Address = IPv4Address | IPv6Address
Subnet = IPv4Network | IPv6Network

_BY_SERVER = "DHCP"
_LONGEST = 200


def _tidied(text: str) -> str:
    found = [_shown(word) for word in _words(text)]
    if None in found:
        raise PydanticCustomError("ip_address", "no IP address")
    return ", ".join(dict.fromkeys(filter(None, found)))


def _words(text: str) -> list[str]:
    return text.replace(",", " ").replace(";", " ").split()


def _shown(word: str) -> str | None:
    if word.upper() == _BY_SERVER:
        return _BY_SERVER
    try:
        return str(ip_interface(word).ip)
    except ValueError:
        return None


AddressText = Annotated[str, Field(max_length=_LONGEST), AfterValidator(_tidied)]
"""IP addresses of either version parted by commas, or DHCP; empty where none is planned yet.

A prefix behind an address (10.0.0.5/24) is left out: it belongs to the network.
"""


def readable_part(text: str) -> str:
    """What a field takes of a foreign text: its addresses without everything else, as far as there is room.

    Addresses that every computer gives itself (169.254.x.x, fe80::x) are not planned by anybody and left out.
    """
    words = (_shown(word) for word in _words(text))
    found = dict.fromkeys(word for word in words if word and word != _BY_SERVER and not ip_address(word).is_link_local)
    while len(shown := ", ".join(found)) > _LONGEST:
        found.popitem()
    return shown


@lru_cache(maxsize=8192)  # rules read every address at every edit
def addresses_in(text: str) -> tuple[Address, ...]:
    """The addresses that a field names; DHCP is none."""
    return tuple(ip_interface(word).ip for word in _words(text) if word != _BY_SERVER)


def subnets_in(text: str) -> tuple[Subnet, ...]:
    """The subnets in a network's free text, as in “10.0.1.0/24 and 10.0.2.0/24”; words that are none are skipped."""
    return tuple(_subnets(text))


def _subnets(text: str) -> Iterator[Subnet]:
    for word in _words(text):
        if "/" in word:
            try:
                yield ip_network(word, strict=False)
            except ValueError:
                continue
