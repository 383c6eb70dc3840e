"""Importing the program leaves pydantic as a caller expects it."""

import subprocess
import sys

import pytest


@pytest.mark.every_case
def test_a_model_with_a_core_schema_typed_dict_still_validates():
    code = (
        "import designer.base.frozen, pydantic, typing_extensions\n"
        "from pydantic_core import core_schema\n"
        "class Setting(pydantic.BaseModel):\n"
        "    config: core_schema.CoreConfig\n"
        "print(typing_extensions.is_typeddict(core_schema.CoreConfig), Setting(config={'strict': True}).config)\n"
    )

    done = subprocess.run([sys.executable, "-c", code], capture_output=True, encoding="utf-8", check=True)

    assert done.stdout.strip() == "True {'strict': True}"
