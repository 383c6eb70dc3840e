"""Expect a refusal by its code."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from designer.base.errors import DesignerError, EditRefused


@contextmanager
def refused_with(code: str, kind: type[DesignerError] = EditRefused) -> Iterator[None]:
    with pytest.raises(kind) as refused:
        yield
    assert refused.value.code == code, refused.value.code
