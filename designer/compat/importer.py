"""The import hook that resolves the names in :mod:`designer.compat.old_names`.

Each of the three tables there has its own mechanism:

- ``MOVED_MODULES``: importing the old name puts the new module into ``sys.modules`` under that name too.
- ``MOVED_NAMES``: the module that has lost a name gets a ``__getattr__``, which fetches it from its new place.
- ``RETIRED_MEMBERS``: the class gets a descriptor, which fetches the method or property from ``retired_members``.

The new place is imported only when the old name is used, so retired code adds nothing to the start-up time.
"""

import inspect
import sys
import warnings
from collections.abc import Callable, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

from designer.compat.old_names import MOVED_MODULES, MOVED_NAMES, RETIRED_MEMBERS

_PREFIX = "designer."


def install() -> None:
    """Put the hook ahead of the standard finders. It answers only for modules that the table names."""
    if not any(isinstance(finder, _OldNameFinder) for finder in sys.meta_path):
        sys.meta_path.insert(0, _OldNameFinder())


class _OldNameFinder:
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if not name.startswith(_PREFIX):
            return None
        relative = name.removeprefix(_PREFIX)
        if relative in MOVED_MODULES:
            return ModuleSpec(name, _AliasLoader(_PREFIX + MOVED_MODULES[relative]))  # type: ignore[arg-type]  # duck-typed
        if relative not in MOVED_NAMES and relative not in RETIRED_MEMBERS:
            return None
        specs = (finder.find_spec(name, path, target) for finder in sys.meta_path if finder is not self)
        spec = next(filter(None, specs), None)
        if spec is not None:
            spec.loader = _OldNamesLoader(spec.loader, relative)  # type: ignore[assignment]  # duck-typed
        return spec


class _AliasLoader:
    """Makes an old module name refer to the very module that replaced it, so that patches and pickles work too."""

    def __init__(self, new_name: str) -> None:
        self._new_name = new_name

    def create_module(self, _spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        _warn(module.__name__, self._new_name)
        sys.modules[module.__name__] = _import_with_old_arguments(self._new_name)  # the import system returns this


class _OldNamesLoader:
    """Loads a module as usual and gives it a ``__getattr__`` (PEP 562) for the names that it has lost.

    Its classes get back their retired members.
    """

    def __init__(self, loader: Any, name: str) -> None:  # noqa: ANN401 - a loader of any finder
        self._loader, self._moved, self._members = loader, MOVED_NAMES.get(name, {}), RETIRED_MEMBERS.get(name, ())

    def __getattr__(self, name: str) -> object:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        def look_up(name: str) -> object:
            if name == "__all__":  # a star import includes the old names
                return [*(own for own in vars(module) if not own.startswith("_")), *self._moved]
            if name not in self._moved:
                raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")
            new_module, _, new_name = self._moved[name].rpartition(":")
            new_module = new_module or module.__name__.removeprefix(_PREFIX)
            _warn(f"{module.__name__}.{name}", f"{_PREFIX}{new_module}.{new_name}")
            return getattr(_import_with_old_arguments(_PREFIX + new_module), new_name)

        self._loader.exec_module(module)
        vars(module)["__getattr__"] = look_up
        for owner, _, member in (name.partition(".") for name in self._members):
            setattr(getattr(module, owner), member, _RetiredMember(member))


class _RetiredMember:
    """A descriptor for a method or property that is now in ``retired_members``, which it imports on first use."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, instance: object, owner: type) -> object:
        if instance is not None:
            warnings.warn(f"{owner.__name__}.{self._name} is deprecated", DeprecationWarning, stacklevel=2)
        return getattr(import_module(f"{_PREFIX}compat.retired_members"), self._name).__get__(instance, owner)


def _import_with_old_arguments(name: str) -> ModuleType:
    """Import a module, and let the engine's functions take ``turn``, which is now called ``context``."""
    module = import_module(name)
    for own, function in tuple(vars(module).items()) if name.startswith(f"{_PREFIX}engine.") else ():
        if inspect.isfunction(function) and next(iter(inspect.signature(function).parameters), "") == "context":
            setattr(module, own, _taking_turn(function))
    return module


def _taking_turn(function: Callable[..., object]) -> Callable[..., object]:
    @wraps(function)
    def call(*arguments: object, **named: object) -> object:
        return function(*arguments, **{"context" if key == "turn" else key: value for key, value in named.items()})

    signature = inspect.signature(function)
    first, *others = signature.parameters.values()
    vars(call)["__signature__"] = signature.replace(parameters=(first.replace(name="turn"), *others))
    return call


def _warn(old: str, new: str) -> None:
    """Warn at the caller's line; ``warnings`` skips the import system's own frames."""
    warnings.warn(f"{old} is deprecated; use {new}", DeprecationWarning, stacklevel=3)
