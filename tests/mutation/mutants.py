"""Find the mutants of a module, and import it with all of them built in and switched off.

A mutant is one changed condition. In the imported module, ``a and b`` with its mutants 1 and 2 becomes::

    b if _switch.active == 1 else a if _switch.active == 2 else _switch.watch(a and b, {1: lambda: b, 2: lambda: a})

So one import serves all mutants, and one run of the tests shows in which of them a mutant would give another value.
"""

import ast
import sys
from collections.abc import Callable, Iterator
from copy import deepcopy
from dataclasses import dataclass
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.util import spec_from_file_location
from pathlib import Path
from types import ModuleType

ROOT = Path(__file__).parents[2]

_SHIFTED = {ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt}
_FLIPPED = {
    ast.Eq: ast.NotEq,
    ast.NotEq: ast.Eq,
    ast.Is: ast.IsNot,
    ast.IsNot: ast.Is,
    ast.In: ast.NotIn,
    ast.NotIn: ast.In,
}
_OTHER_OPERATOR = _SHIFTED | _FLIPPED
_OTHER_FUNCTION = {"min": "max", "max": "min", "any": "all", "all": "any"}


@dataclass(frozen=True)
class Mutant:
    """One changed condition. Its ``name`` has no line number, so it outlives edits elsewhere in the file."""

    number: int
    path: str
    line: int
    name: str


class Switch:
    """Says which mutant is ``active``. While it ``is_watching``, it notes those that would give another value."""

    def __init__(self) -> None:
        self.active: int | None = None
        self.is_watching = False
        self.differing: set[int] = set()

    def watch(self, value: object, alternatives: dict[int, Callable[[], object]]) -> object:
        """Return the value of the original condition."""
        if self.is_watching:
            self.is_watching = False  # an alternative may call other mutated functions
            for number, alternative in alternatives.items():
                if number not in self.differing and _differs(alternative, value):
                    self.differing.add(number)
            self.is_watching = True
        return value


class MutatedModules:
    """An import hook that gives these source files their mutants. Create it before anything imports them."""

    def __init__(self, paths: list[str]) -> None:
        self.switch = Switch()
        self.mutants: list[Mutant] = []
        self._loaders: dict[str, _Loader] = {}
        for path in paths:
            tree = ast.parse((ROOT / path).read_text(encoding="utf-8"))
            _Mutator(path, _constant_sets(tree), self.mutants).visit(tree)
            name = path.removesuffix(".py").replace("/", ".")
            self._loaders[name] = _Loader(name, ROOT / path, tree, self.switch)
        sys.meta_path.insert(0, self)

    def find_spec(self, name: str, *_context: object) -> ModuleSpec | None:
        loader = self._loaders.get(name)
        return None if loader is None else spec_from_file_location(name, loader.path, loader=loader)


class _Loader(SourceFileLoader):
    """Runs the mutated tree instead of the file, and writes no bytecode."""

    def __init__(self, name: str, path: Path, tree: ast.Module, switch: Switch) -> None:
        super().__init__(name, str(path))
        self._tree = tree
        self._switch = switch

    def exec_module(self, module: ModuleType) -> None:
        code = compile(ast.unparse(self._tree), f"<mutated {self.name}>", "exec")
        vars(module)["_switch"] = self._switch
        exec(code, vars(module))


class _Mutator(ast.NodeTransformer):
    """Builds the mutants into the conditions of a module's functions, and adds them to ``mutants``."""

    def __init__(self, path: str, constant_sets: dict[str, ast.Set], mutants: list[Mutant]) -> None:
        self._path = path
        self._constant_sets = constant_sets
        self._mutants = mutants
        self._function: str | None = None

    def visit(self, node: ast.AST) -> ast.AST:
        if isinstance(node, ast.Assert):
            return node
        if isinstance(node, ast.FunctionDef) and self._function is None:
            self._function = node.name
            self.generic_visit(node)
            self._function = None
            return node
        if self._function is None or not isinstance(node, ast.expr):
            return self.generic_visit(node)
        changes = list(_changes_of(node, self._constant_sets))
        if not changes:
            return self.generic_visit(node)

        original = ast.unparse(node)
        code_by_number = {}
        for description, changed in changes:
            number = len(self._mutants)
            self._mutants.append(
                Mutant(number, self._path, node.lineno, f"{self._function}: {description}: {original}")
            )
            code_by_number[number] = f"({ast.unparse(changed)})"
        choices = "".join(f"{code} if _switch.active == {number} else " for number, code in code_by_number.items())
        alternatives = ", ".join(f"{number}: lambda: {code}" for number, code in code_by_number.items())
        with_inner_mutants = ast.unparse(self.generic_visit(node))
        return ast.parse(f"{choices}_switch.watch({with_inner_mutants}, {{{alternatives}}})", mode="eval").body


def _changes_of(node: ast.expr, constant_sets: dict[str, ast.Set]) -> Iterator[tuple[str, ast.expr]]:
    """Yield each way to change the expression, with its description."""
    match node:
        case ast.BoolOp(op=operator, values=operands):
            for operand in operands:
                binds_name = any(isinstance(part, ast.NamedExpr) for part in ast.walk(operand))
                if not binds_name:
                    others = [other for other in operands if other is not operand]
                    yield f"drop `{ast.unparse(operand)}`", ast.BoolOp(operator, others)
        case ast.UnaryOp(op=ast.Not(), operand=operand):
            yield "drop `not`", ast.Call(ast.Name("bool"), [operand], [])
        case ast.Call(func=ast.Name(id=function)) if function in _OTHER_FUNCTION:
            other = _OTHER_FUNCTION[function]
            yield f"use `{other}`", ast.Call(ast.Name(other), node.args, node.keywords)
        case ast.Compare():
            yield from _changed_comparisons(node, constant_sets)


def _changed_comparisons(node: ast.Compare, constant_sets: dict[str, ast.Set]) -> Iterator[tuple[str, ast.expr]]:
    for place, operator in enumerate(node.ops):
        changed = deepcopy(node)
        changed.ops[place] = _OTHER_OPERATOR[type(operator)]()
        yield f"{'shift' if type(operator) in _SHIFTED else 'flip'} operator {place + 1}", changed

    members = constant_sets.get(ast.unparse(node.comparators[0]), node.comparators[0])
    if isinstance(members, ast.Set):
        for member in members.elts:
            others = ast.Set([other for other in members.elts if other is not member])
            yield f"drop `{ast.unparse(member)}`", ast.Compare(node.left, node.ops, [others])


def _constant_sets(tree: ast.Module) -> dict[str, ast.Set]:
    """Return the module's constants of the form ``NAME = frozenset({...})``."""
    sets = {}
    for statement in tree.body:
        match statement:
            case ast.Assign([ast.Name(name)], ast.Call(ast.Name("frozenset"), [ast.Set() as members])):
                sets[name] = members
    return sets


def _differs(alternative: Callable[[], object], value: object) -> bool:
    try:
        return bool(alternative() != value)
    except Exception:  # noqa: BLE001 - to raise anything is a difference
        return True
