"""A changed design that may turn out to be an improvement."""

from msgspec import Struct

from designer.analysis.renaming import new_names
from designer.assessment.assess import Assessment
from designer.base.texts import Message
from designer.costs.total import candidate_prices
from designer.model.design import Design


class ChangedDesign(Struct, frozen=True):
    """The variant ``base`` as the ``design`` that the ``changes`` make of it.

    ``name`` is the main change in a word or two, as in "2+1 with a witness". A candidate with other node counts has no
    such name, because its design has a label of its own. A ``caveat`` is a drawback that no outcome shows.
    """

    base: Assessment
    design: Design
    changes: tuple[Message, ...]
    name: Message | None = None
    caveat: Message | None = None

    def assess(self) -> Assessment:
        """Assess the design on the terms of its base.

        The base remembers its candidates. A new name or price therefore does not have their failures evaluated again.
        """
        design = self.design.evolve(description="", is_proposal=False)
        prices = candidate_prices(design, self.base.prices)
        remembered = self.base.derived(_assessed_candidates)
        for index, earlier in enumerate(remembered):
            if new_names(earlier.design, design) is not None:
                remembered[index] = earlier.carried_over(design, prices)
                return remembered[index]
        assessment = self.base.carried_over(design, prices)
        remembered.append(assessment)
        return assessment


def _assessed_candidates(_base: Assessment) -> list[Assessment]:
    return []
