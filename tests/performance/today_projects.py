"""Write two inputs of the benchmark ``waits``: ``today_projects.py PROJECT`` puts them beside the project.

``today.geocluster`` has the project's first variant as Today. ``improved.geocluster`` also has a copy of Today with
more memory in every server. This script runs whichever program is on the path, so it uses only what 2.0.0 has too.
"""

import sys
from pathlib import Path

from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.persistence.files import load, save

_ADDED_MIB = 256 * 1024


def main(path):
    project = load(path)
    first = project.designs[0]
    with_today = MarkToday(first.id).apply(project.evolve(designs=(first,), recommended=None))
    save(with_today, Path(path).with_name("today.geocluster"))

    with_copy = DuplicateDesign(first.id).apply(with_today)
    copy = with_copy.designs[1]
    nodes = tuple(node.evolve(memory_mib=node.memory_mib + _ADDED_MIB) for node in copy.nodes)
    improved = with_copy.with_design(copy.evolve(nodes=nodes)).evolve(recommended=copy.id)
    save(improved, Path(path).with_name("improved.geocluster"))


if __name__ == "__main__":
    main(*sys.argv[1:])
