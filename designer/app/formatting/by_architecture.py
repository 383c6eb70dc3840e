"""What each architecture calls its elements, and the facts that it adds to their tooltips."""

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.editing.support.by_architecture import intended_architecture
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.workload import VirtualMachine


class OneSiteTerms:
    link = msg_in("kind", "LAN link")
    luns = msg("LUNs")
    witness_facts: tuple[Message, ...] = ()
    single_copy_facts: tuple[Message, ...] = ()

    def storage_fact(self, design: Design, role: VirtualMachine) -> Message:
        if role.node in design.pool_by_node:
            return msg_n("{n} volume", "{n} volumes", len(role.luns))
        return msg_n("{n} LUN", "{n} LUNs", len(role.luns))


class StretchedTerms(OneSiteTerms):
    luns = msg("LUN pairs")
    single_copy_facts = (msg("not replicated"),)


class TwoClustersTerms(OneSiteTerms):
    link = msg_in("kind", "WAN link")
    witness_facts = (msg("one in each cluster"),)

    def storage_fact(self, design: Design, role: VirtualMachine) -> Message:
        return msg("replicated") if role in replicated_vms(design) else msg("not replicated")


_TERMS = {
    Architecture.ONE_SITE: OneSiteTerms(),
    Architecture.STRETCHED: StretchedTerms(),
    Architecture.TWO_CLUSTERS: TwoClustersTerms(),
}


def terms_of(design: Design) -> OneSiteTerms:
    return _TERMS[intended_architecture(design)]
