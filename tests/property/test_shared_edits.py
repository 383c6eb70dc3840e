"""No command leaves a difference between variants that agreed."""

from contextlib import suppress
from functools import cache

from hypothesis import given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.editing.commands.importing import ImportDesign
from designer.requirements.differences import differences
from designer.requirements.revision import revise
from tests.support.builders import commands
from tests.support.estates import three_architectures

start = cache(three_architectures)


@given(st.data())
def test_variants_that_agreed_still_agree(data):
    project = start(3)
    for _ in range(8):
        command = data.draw(commands(project).filter(lambda command: not isinstance(command, ImportDesign)))
        with suppress(EditRefused):
            project = revise(project, command).project
        assert [str(difference.text) for difference in differences(project.designs)] == []
