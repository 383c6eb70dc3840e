"""The sample that a window shows, until it is saved as the user's own project."""

from msgspec import Struct

from designer.assets.samples import EXAMPLES, Sample
from designer.model.project import Project
from designer.persistence.codec import decode


class OpenSample(Struct):
    """``shipped`` is the project before any edit. ``is_explained`` holds until the user closes the explanation."""

    about: Sample
    shipped: Project
    is_explained: bool = True


def as_example(project: Project) -> OpenSample | None:
    """Recognise a file that is an unchanged copy of an example, so that it opens with the example's explanation."""
    for example in EXAMPLES:
        if project.shows == str(example.shows) and project == decode(example.content, example.name):
            return OpenSample(example, project)
    return None
