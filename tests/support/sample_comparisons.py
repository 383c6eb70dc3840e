"""The comparison of each shipped sample, computed once for all tests."""

from functools import cache

from designer.assets.loader import sample_bytes
from designer.comparison.compare import Comparison, compare
from designer.persistence.codec import decode


@cache
def compared(sample: str) -> Comparison:
    return compare(decode(sample_bytes(sample), sample))
