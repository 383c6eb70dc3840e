"""Find a client's names in a text, whatever their case, accents and punctuation."""

import re
import unicodedata
from collections.abc import Iterator
from functools import cache
from itertools import chain

from designer.assets.compiled_catalogue import compiled_catalogue
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Message, msg
from designer.model.defaults.names import default_names_in
from designer.model.project import Project
from designer.model.site import SiteRole

_COMMON = re.compile(
    r"the|and|for|pro|ltd|inc|llc|plc|gmbh|spol|group|company|limited|services|systems|data|(data)?cent(er|re|rum)"
    r"|datove|main|hlavni|backup|zalozni|primar(y|ni)|secondary|sekundarni|site|lokalita|rack|room|server|office"
    r"|client|customer|klient|zakaznik"
)
"""Words of a customer's or a site's name that do not identify it."""
_WORD = re.compile(r"[^\W\d]{3,}")
_DEFAULT_HOST = re.compile(r"[PS]\d+")
_ORDINARY_TIERS = frozenset(
    {"standard", "production", "critical", "normal", "high", "medium", "low", "default", "test", "development"}
    | {"backup", "office", "other", "produkce", "kriticke", "vyvoj", "zaloha", "ostatni"}
)
"""Names of tiers that any text may hold as plain words. They count only with a capital letter within a sentence."""


class ClientNames:
    """The names in a project, its snapshots and its inventory, except the default ones.

    Descriptions of products are searched without the tiers' names, or a tier Gold would be found in every Xeon Gold.
    """

    def __init__(self, project: Project, *, with_tiers: bool = True) -> None:
        defaults = {
            name
            for words in map(default_names_in, map(translator, LANGUAGES))
            for role in SiteRole
            for name in (words.site(role), words.rack(role), words.document_title)
        }
        self._whole: dict[str, Message] = {}
        tiers = _tier_names(project) if with_tiers else []
        self._ordinary_tiers = [name for name in tiers if _plain(name).strip() in _ORDINARY_TIERS]
        tier_names = [(name, _tier_reason(name)) for name in tiers if name not in self._ordinary_tiers]
        others = [(name, reason) for name, reason in (*_identifiers(project), *tier_names) if name not in defaults]
        proper_names = [(name, reason) for name, reason in _proper_names(project) if name not in defaults]
        for name, reason in (*others, *proper_names):
            if len(name) > 1 and any(map(str.isalpha, name)):
                self._whole[_plain(name)] = reason

        # A part of a name counts too, such as MILKERP of HD-MILKERP01. FILE of HD-FILE01 is an ordinary word.
        parts = {word: reason for name, reason in reversed(others) for word in _words(name)}
        self._parts = _patterns({word: reason for word, reason in parts.items() if word not in _ordinary_words()})
        self._proper_parts = _patterns({word: reason for name, reason in proper_names for word in _words(name)})

    def found_in(self, *texts: str) -> Message | None:
        """Say which name one of the texts holds."""
        as_typed = "\n".join(texts)
        for name in self._ordinary_tiers:
            if re.search(rf"[\w,;] [*_]*{re.escape(name[0].upper() + name[1:])}\b", as_typed):
                return _tier_reason(name)
        text = _plain(as_typed)
        proper = (reason for pattern, reason in self._proper_parts.items() if pattern.search(text))
        whole = (reason for name, reason in self._whole.items() if name in text)
        partial = (reason for pattern, reason in self._parts.items() if pattern.search(text))
        return next(chain(proper, whole, partial), None)


def _proper_names(project: Project) -> Iterator[tuple[str, Message]]:
    customers = [project.document.customer, *(kept.issued.customer for kept in project.kept_baselines if kept.issued)]
    for name in (*customers, *(entry.said for entry in project.document.translations if entry.text in customers)):
        yield name, msg("Names the customer {name}", name=name)
    for design in (*project.designs, *(design for kept in project.kept_baselines for design in kept.designs)):
        for name in (name for site in design.sites for name in (site.name, site.place)):
            yield name, msg("Names the site {name}", name=name)


def _identifiers(project: Project) -> Iterator[tuple[str, Message]]:
    others = [project.document.title, *project.document.document_id.split(",")]
    hosts = [host.name for host in project.estate.hosts] if project.estate else []
    vms = [vm.name for vm in project.estate.last_import.vms] if project.estate and project.estate.last_import else []
    for design in (*project.designs, *(design for kept in project.kept_baselines for design in kept.designs)):
        others += (store.name for store in design.stores)
        hosts += (node.name for node in design.nodes if not _DEFAULT_HOST.fullmatch(node.name))
        vms += (vm.name for vm in design.vms)
        others += (design.cluster.name, design.cluster.requirements.domain)
    yield from ((name, msg("Names {name}", name=name)) for name in others)
    yield from ((name.partition(".")[0], msg("Names the host {name}", name=name)) for name in hosts)
    yield from ((name.partition(".")[0], msg("Names the VM {name}", name=name)) for name in dict.fromkeys(vms))


def _tier_names(project: Project) -> list[str]:
    designs = (*project.designs, *(design for kept in project.kept_baselines for design in kept.designs))
    return list(dict.fromkeys(tier.name for design in designs for tier in design.cluster.requirements.tiers))


def _tier_reason(name: str) -> Message:
    return msg("Names the tier {name}", name=name)


def _words(name: str) -> list[str]:
    return [word for word in _WORD.findall(_plain(name)) if not _COMMON.fullmatch(word)]


def _patterns(reasons: dict[str, Message]) -> dict[re.Pattern[str], Message]:
    return {re.compile(_inflected(word)): reason for word, reason in reasons.items()}


@cache
def _ordinary_words() -> frozenset[str]:
    """Return the words of the program's own texts. The Czech catalogue holds them in both languages."""
    texts = compiled_catalogue("cs").decode(errors="replace")
    return frozenset(_WORD.findall(_plain(texts)))


def _plain(text: str) -> str:
    """Return the words in lower case without accents, each between spaces."""
    bare = re.sub(r"[\u0300-\u036f\u00ad]", "", unicodedata.normalize("NFKD", text.casefold()))
    return re.sub(r"[\W_]+", " ", f" {bare} ")


def _inflected(word: str) -> str:
    """Return a pattern that also matches the Czech cases: Brno in "v Brně", Praha in "v Praze", Plzeň in "v Plzni"."""
    if len(word) < 4:
        return rf" {word}\d* "
    stem = re.sub(r"e(?=.$)", "e?", re.sub(r"[aeiouy]$", "", word))
    last = {"h": "[hz]", "k": "[kc]"}.get(stem[-1], stem[-1])
    return rf" {stem[:-1]}{last}([aeiouy]?s?|ou|[eiy](m|ch)|eho|ovi)\d* "
