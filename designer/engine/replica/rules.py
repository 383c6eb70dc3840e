"""What the state of two clusters allows."""

from designer.base.texts import Message
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import ClusterState
from designer.engine.sequence.rules import ActionRules
from designer.model.design import Design
from designer.model.scenario import Action


class TwoClusterRules(ActionRules):
    def __init__(self, design: Design) -> None:
        super().__init__(Plan(design))

    def refusal(self, state: ClusterState, action: Action) -> Message | None:
        del state, action
        return None
