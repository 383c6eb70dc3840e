"""Recognise designs that differ only in their witness and votes.

A sweep builds dozens of these for each node count. They share the results that do not depend on quorum.
"""

from operator import attrgetter

from designer.base.frozen import Frozen
from designer.model.design import ANNOTATIONS, Design
from designer.model.node import Node
from designer.model.policy import ClusterSettings, QuorumSettings


def _getter(kind: type[Frozen], *left_out: str) -> attrgetter[object]:
    return attrgetter(*(name for name in kind.model_fields if name not in left_out))


_PRESENTATION = ("id", "label", "typed_label", "description", "layout", "waivers", *ANNOTATIONS)
_of_node = _getter(Node, "votes", "set_values")
_of_quorum = _getter(QuorumSettings, "mode", "dynamic")
_of_cluster = _getter(ClusterSettings, "quorum")
_of_design = _getter(Design, "nodes", "sites", "cluster", "witness", "witness_paths", *_PRESENTATION)


def are_quorum_twins(first: Design, second: Design) -> bool:
    """Whether the designs are equal but for their votes, their witness with its site and paths, and their drawing."""
    return first is second or (_settings(first) == _settings(second) and _of_design(first) == _of_design(second))


def _settings(design: Design) -> object:
    """A node or VM that hosts the witness is treated apart, so that host counts."""
    sites = design.data_sites
    host = design.witness.hosted_by if design.witness else None
    return [*map(_of_node, design.nodes)], sites, host, _of_cluster(design.cluster), _of_quorum(design.cluster.quorum)
