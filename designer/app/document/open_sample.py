"""The sample that a window shows, until it is saved as the user's own project."""

from msgspec import Struct

from designer.assets.samples import Sample
from designer.model.project import Project


class OpenSample(Struct):
    """``shipped`` is the project before any edit. ``is_explained`` holds until the user closes the explanation."""

    about: Sample
    shipped: Project
    is_explained: bool = True
