"""How a design's nodes form clusters over its sites."""

from enum import StrEnum


class Architecture(StrEnum):
    """A package that needs to know has a class for each, and chooses among them in its ``by_architecture``."""

    ONE_SITE = "one-site"
    STRETCHED = "stretched"
    TWO_CLUSTERS = "two-clusters"
