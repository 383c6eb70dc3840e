"""Processor compatibility mode that an older file has on stays on."""

import json
from pathlib import Path

from designer.persistence.codec import decode
from designer.planning.generate import generate

FORMAT_11 = Path(__file__).resolve().parents[3] / "golden" / "files" / "v011.geocluster"


def test_generating_leaves_the_stored_mode_on():
    document = json.loads(FORMAT_11.read_text("utf-8"))
    for node in document["designs"][0]["nodes"]:
        node["processor_compatibility"] = True

    design = decode(json.dumps(document).encode(), "old.geocluster").designs[0]

    assert {node.processor_compatibility for node in generate(design).nodes} == {True}
