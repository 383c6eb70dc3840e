"""Only the listed modules ask for a design's architecture, in any spelling; the others let an object act."""

import ast

import pytest

from tests.architecture.test_storage_seam import assert_listed, modules_with, sources

SPELLINGS = {
    *("Architecture", "is_single_site", "is_stretched", "is_unstretched", "is_for_one_site", "is_replica"),
    *(
        "replicates_vms",
        "has_standby",
        "unstretched_product",
        "HYPER_V_REPLICA",
        "ReplicaProduct",
        "intended_architecture",
    ),
}
ATTRIBUTES = {"architecture", "replica"}


def traits(source):
    """Return the members that are only a truth value: asking for one asks for the class by another name."""
    classes = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.ClassDef))
    found = set()
    for member in (member for node in classes for member in node.body):
        match member:
            case (
                ast.AnnAssign(target=ast.Name(id=name), value=ast.Constant(value=bool()))
                | ast.Assign(targets=[ast.Name(id=name)], value=ast.Constant(value=bool()))
                | ast.FunctionDef(name=name, body=[*_, ast.Return(value=ast.Constant(value=bool()))])
            ):
                found.add(name)
    return found


TRAITS = {trait for name, source in sources().items() if "by_architecture" in name for trait in traits(source)}


def asks(node):
    match node:
        case ast.Name(id=name) | ast.keyword(arg=name):
            return name in SPELLINGS
        case ast.Attribute(attr=name):
            return name in SPELLINGS or name in ATTRIBUTES or name in TRAITS
        case ast.Call(func=ast.Name(id="len"), args=[ast.Call(func=ast.Name(id="each_cluster"))]):
            return True
    return False


@pytest.mark.parametrize(
    "source",
    [
        "design.replica is None",
        "state.replica",
        "is_stretched(design)",
        "label(is_replica=True)",
        "design.architecture is Architecture.ONE_SITE",
        "len(each_cluster(design)) > 1",
    ],
)
def test_the_search_finds_each_way_to_ask(source):
    assert any(map(asks, ast.walk(ast.parse(source))))


def test_a_flag_of_an_architectures_class_is_a_way_to_ask():
    source = "class Texts:\n    has_wan = True\n    title = 'x'\n    def is_far(self): return False"

    assert traits(source) == {"has_wan", "is_far"}


@pytest.mark.every_case
def test_only_the_listed_modules_ask_for_the_architecture():
    modules = modules_with(asks, SPELLINGS | ATTRIBUTES | TRAITS | {"each_cluster"})

    assert_listed(modules, "architecture.txt")
