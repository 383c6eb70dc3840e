"""The public address of the pre-copy model of a live migration (docs/python.md).

This module only re-exports. :mod:`designer.engine` lists the modules that simulate a live migration.
"""

from designer.resilience.network.precopy import Precopy as Precopy  # noqa: PLC0414 - a re-export
from designer.resilience.network.precopy import precopy as precopy  # noqa: PLC0414 - a re-export
