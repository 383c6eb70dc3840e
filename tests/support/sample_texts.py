"""The architect's texts of the samples that show a whole high-level design, in English and Czech."""

from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText
from designer.model.project_data.register import Translation

_Text = tuple[str, str]

_COST_NAMES = {"Installation services": "Instalační služby"}
_ARTICLE: dict[str, _Text] = {
    "need": (
        ("Six virtual servers must survive a failed host, and run in Kolín if Praha is lost."),
        (
            "Šest virtuálních serverů musí přežít poruchu hostitele a při ztrátě datového centra v Praze musí být "
            "možné je provozovat v Kolíně."
        ),
    ),
    "decision": (
        "Approve 2+1, and accept that failover to Kolín is manual and takes about an hour.",
        "Schválit variantu 2+1 a přijmout, že failover do Kolína je ruční a trvá asi hodinu.",
    ),
    "scope": (
        (
            "The project delivers the servers, the cluster and its integration with the existing arrays, up to the "
            "acceptance tests. It does not include:\n\n"
            "- changes to the applications inside the VMs,\n"
            "- the purchase of arrays or of links between the sites,\n"
            "- workplaces and user access after the loss of a site."
        ),
        (
            "Projekt dodá servery, cluster a jeho napojení na stávající pole, až po akceptační testy. Nezahrnuje:\n\n"
            "- úpravy aplikací uvnitř VM,\n"
            "- nákup polí ani linek mezi lokalitami,\n"
            "- pracoviště a přístup uživatelů po ztrátě lokality."
        ),
    ),
    "directory": (
        (
            "The VM dc-01 must not be the only domain controller. Before the cluster is built, each site needs a "
            "domain controller with DNS that is not a clustered VM."
        ),
        (
            "VM dc-01 nesmí být jediným řadičem domény. Před stavbou clusteru potřebuje každá lokalita řadič domény "
            "s DNS, který není clusterovanou VM."
        ),
    ),
    "backup": (
        (
            "Every VM is backed up nightly, and sql-01 also backs up its transaction log every hour. Backups are kept "
            "for 30 days, away from the mirrored arrays, with a copy at each site. A restore is tested every quarter."
        ),
        (
            "Každá VM se zálohuje každou noc a sql-01 navíc každou hodinu zálohuje transakční log. Zálohy se "
            "uchovávají 30 dní mimo zrcadlená pole, s kopií v každé lokalitě. Obnova se testuje každé čtvrtletí."
        ),
    ),
    "materials": (
        (
            "The MirrorView/S licences are in the bill and in the comparison of costs, in case the present ones do not "
            "cover this cluster."
        ),
        (
            "Licence MirrorView/S jsou v soupisu i v porovnání nákladů pro případ, že stávající tento cluster "
            "nepokrývají."
        ),
    ),
    "monitoring": (
        (
            "IT operations receives all alerts. Failover to Kolín is manual, so the loss of the primary site must "
            "reach the administrator on call at any hour: every minute until then adds to the outage."
        ),
        (
            "Všechna upozornění přijímá provoz IT. Failover do Kolína je ruční, proto se o ztrátě primární lokality "
            "musí správce v pohotovosti dozvědět v kteroukoli hodinu: každá minuta do té doby prodlužuje výpadek."
        ),
    ),
}
_ACTIVE_ACTIVE: dict[str, _Text] = {
    "title": ("Hyper-V cluster on active-active arrays", "Cluster Hyper-V nad poli active-active"),
    "need": (
        (
            "120 virtual machines must stay in service when either of two data centres, 30 km apart, is lost. They "
            "must restart within 15 minutes without an administrator, and no acknowledged write may be lost."
        ),
        (
            "120 virtuálních počítačů musí zůstat v provozu i při ztrátě kteréhokoli ze dvou datových center "
            "vzdálených 30 km. Musí se restartovat do 15 minut bez zásahu správce a nesmí se ztratit žádný potvrzený "
            "zápis."
        ),
    ),
    "decision": (
        (
            "Approve variant 3+3 as the basis for quotations and the low-level design, and name the third site that "
            "will host the witness and the mediator."
        ),
        (
            "Schválit variantu 3+3 jako podklad pro poptávku a detailní návrh a určit třetí lokalitu, ve které poběží "
            "witness a mediátor."
        ),
    ),
    "scope": (
        (
            "The project delivers six servers, two arrays, the witness and the mediator, up to the acceptance tests. "
            "It does not include:\n\n"
            "- the work of moving the existing VMs, which follows the acceptance tests and is priced separately,\n"
            "- changes to the applications inside the VMs,\n"
            "- recovery from a disaster that affects both sites."
        ),
        (
            "Projekt dodá šest serverů, dvě pole, witness a mediátor, až po akceptační testy. Nezahrnuje:\n\n"
            "- práce na přesunu stávajících VM, který následuje po akceptačních testech a oceňuje se zvlášť,\n"
            "- úpravy aplikací uvnitř VM,\n"
            "- obnovu po havárii, která zasáhne obě lokality."
        ),
    ),
    "backup": (
        (
            "All VMs are backed up nightly from the hosts to a repository outside the arrays, and kept for 30 days. An "
            "immutable copy is held at the third site. A restore is tested every quarter."
        ),
        (
            "Všechny VM se každou noc zálohují z hostitelů do úložiště mimo pole a zálohy se uchovávají 30 dní. "
            "Neměnná kopie je ve třetí lokalitě. Obnova se testuje každé čtvrtletí."
        ),
    ),
    "monitoring": (
        (
            "The monitoring server runs at the third site, so that it sees the loss of either data centre. Alerts on "
            "replication, the witness and the mediator go to the administrator on call at any hour."
        ),
        (
            "Monitorovací server běží ve třetí lokalitě, aby zaznamenal ztrátu kteréhokoli datového centra. Upozornění "
            "na replikaci, witness a mediátor dostává správce v pohotovosti v kteroukoli hodinu."
        ),
    ),
}
_STRETCH_OR_REPLICATE: dict[str, _Text] = {
    "title": ("Hyper-V platform with a second site", "Platforma Hyper-V s druhou lokalitou"),
    "need": (
        "120 virtual servers must survive the failure of a host, and the 80 in production the loss of their site.",
        "120 virtuálních serverů musí přežít poruchu hostitele a 80 produkčních i ztrátu své lokality.",
    ),
    "decision": (
        "Approve 3+2 Replica, and accept that failover is manual and loses the last few minutes of data.",
        "Schválit variantu 3+2 Replica a přijmout, že failover je ruční a ztratí posledních několik minut dat.",
    ),
}
_THREE_VARIANTS: dict[str, _Text] = {
    "title": ("Hyper-V cluster in Praha and Kolín", "Cluster Hyper-V v Praze a Kolíně"),
    "need": (
        "Ten virtual servers must survive a failed host, and the loss of Praha without losing data.",
        "Deset virtuálních serverů musí přežít poruchu hostitele i ztrátu Prahy, a to bez ztráty dat.",
    ),
    "decision": (
        "Approve variant 2+1, and ask for quotations.",
        "Schválit variantu 2+1 a vyžádat si nabídky.",
    ),
}
_TEXTS = {
    "three-variants": _THREE_VARIANTS,
    "article": _ARTICLE,
    "active-active": _ACTIVE_ACTIVE,
    "stretch-or-replicate": _STRETCH_OR_REPLICATE,
}


def with_texts(name: str, project: Project) -> Project:
    """Add the sample's need, requested decision and chapter texts, if it has any."""
    texts = _TEXTS.get(name)
    if texts is None:
        return project
    english = {key: text for key, (text, _) in texts.items()}
    document = project.document.evolve(summary=english.pop("need"), decision_asked=english.pop("decision"))
    document = document.evolve(title=english.pop("title", document.title))
    document = document.evolve(chapters=tuple(ChapterText(chapter=key, markdown=text) for key, text in english.items()))
    pairs = [*texts.values(), *((cost.name, _COST_NAMES[cost.name]) for cost in project.prices.named_costs)]
    czech = (Translation(text=text, language="cs", said=said) for text, said in pairs)
    return project.evolve(document=document.with_translations(czech))
