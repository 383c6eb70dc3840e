"""Compile the text catalogues before Hatchling builds a wheel. Both installers are made from that wheel."""

import runpy
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class CatalogueHook(BuildHookInterface):  # type: ignore[type-arg]
    def initialize(self, _version: str, _build_data: dict[str, Any]) -> None:
        root = Path(self.root)
        # The package cannot be imported here: of its dependencies, a build has only Babel.
        compile_po = runpy.run_path(str(root / "designer/base/catalogue.py"))["compile_po"]
        for source in root.glob("resources/locale/*/geocluster.po"):
            source.with_suffix(".mo").write_bytes(compile_po(source.read_bytes()))
