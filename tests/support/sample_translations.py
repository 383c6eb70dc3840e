"""What the documents of the samples say in Czech instead of the projects' own texts."""

SINGLE_SERVER = (
    "The single server is deliberate, for comparison.",
    "Jediný server je zde záměrně, pro srovnání.",
)
CZECH: dict[str, tuple[tuple[str, str], ...]] = {
    "article": (
        ("Hyper-V cluster over two sites", "Cluster Hyper-V ve dvou lokalitách"),
        ("Example customer", "Vzorový zákazník"),
        ("Infrastructure architecture", "Architektura infrastruktury"),
        ("Internal", "Interní"),
        *((test, test) for test in ("T-01", "T-02", "T-11")),
        ("First draft", "První koncept"),
        ("For review", "K revizi"),
        (
            "The client accepts a manual failover to Kolín. A failed server needs no intervention.",
            "Zákazník přijímá ruční failover do Kolína. Porucha serveru zásah nevyžaduje.",
        ),
        (
            "One LAN link joins the sites. If it fails, the primary site keeps quorum and the VMs keep running.",
            "Lokality spojuje jedna linka LAN. Při jejím výpadku si primární lokalita udrží quorum a VM běží dál.",
        ),
        (
            "The secondary site only stands in for the primary one, so one server is enough there.",
            "Sekundární lokalita za primární jen zaskakuje, proto v ní stačí jeden server.",
        ),
        (
            "Dynamic Memory lets all VMs run with less memory until the primary site is back.",
            "Díky Dynamic Memory poběží všechny VM s menší pamětí, dokud se primární lokalita neobnoví.",
        ),
        (
            (
                "One server at each site. The fewest servers and licences, but every server failure or restart moves "
                "its VMs to the other site."
            ),
            (
                "Jeden server v každé lokalitě. Nejméně serverů a licencí, ale každá porucha nebo restart serveru "
                "přesune jeho VM do druhé lokality."
            ),
        ),
        (
            (
                "Two servers at each site. The VMs of a failed server restart on the other local server, without a "
                "cross-site failover. This takes a fourth server."
            ),
            (
                "Dva servery v každé lokalitě. Za porouchaný server zaskočí jeho soused bez failoveru clusteru do "
                "druhé lokality; cenou je čtvrtý server."
            ),
        ),
        (
            (
                "Two servers at the primary site and one at the secondary: the compromise that was chosen. Dynamic "
                "Memory lets the single server run all VMs temporarily, each with less memory."
            ),
            (
                "Dva servery v primární lokalitě a jeden v sekundární: zvolený kompromis. S Dynamic Memory unese "
                "jediný server po nějakou dobu všechny VM, každý s menší pamětí."
            ),
        ),
        (
            "They restart automatically on the other server at the primary site.",
            "Automaticky se restartují na druhém serveru primární lokality.",
        ),
        (
            "The single server there runs all of them once an administrator has forced quorum.",
            "Jediný tamní server je unese všechny, jakmile správce vynutí quorum.",
        ),
        (
            "Live Migration interrupts a VM for seconds; to be measured in the acceptance test.",
            "Live Migration přeruší VM na sekundy; změří se v akceptačním testu.",
        ),
        (
            "Virtual machines stay available when one server fails.",
            "Virtuální počítače zůstanou dostupné, když selže jeden server.",
        ),
        ("must", "nutné"),
        ("IT operations", "Provoz IT"),
        (
            "Virtual machines can be run at the secondary site when the primary site is lost.",
            "Při ztrátě primární lokality lze virtuální počítače provozovat v sekundární lokalitě.",
        ),
        (
            "Planned maintenance of a server interrupts no service for longer than clients tolerate.",
            "Plánovaná údržba serveru nepřeruší žádnou službu na déle, než klienti snesou.",
        ),
        ("should", "žádoucí"),
        (
            "The arrays are EMC CLARiiON CX4 and mirror each other synchronously.",
            "Pole jsou EMC CLARiiON CX4 a navzájem se synchronně zrcadlí.",
        ),
        ("They are in place at both sites.", "V obou lokalitách už stojí."),
        (
            "Cluster Shared Volumes are not supported by EMC Cluster Enabler 3.1: every virtual machine owns a LUN.",
            "EMC Cluster Enabler 3.1 nepodporuje Cluster Shared Volumes: každý virtuální počítač má vlastní LUN.",
        ),
        ("The LUN fails over together with its VM.", "LUN přechází při failoveru společně se svým VM."),
        ("The inter-site link has a latency (RTT) of 0.6 ms.", "Linka mezi lokalitami má latenci (RTT) 0,6 ms."),
        (
            "60 km of fibre; to be measured before the cluster goes into service.",
            "60 km vlákna; změřit před uvedením clusteru do provozu.",
        ),
        ("open", "otevřené"),
        ("Reversing the replication (an R1/R2 swap) takes 5 s.", "Obrácení replikace (prohození rolí R1/R2) trvá 5 s."),
        (
            "Not a vendor's figure; to be measured in the acceptance test.",
            "Není to údaj výrobce; změřit při akceptačním testu.",
        ),
        (
            (
                "The cluster does not fail over automatically when the primary site is lost: one vote of three is not "
                "a "
                "majority."
            ),
            "Při ztrátě primární lokality cluster neprovede automatický failover: jeden hlas ze tří není většina.",
        ),
        (
            "Forced quorum in the runbook, or a share at a third site together with the vote of P2 removed.",
            "Vynucené quorum v provozní příručce, nebo sdílená složka ve třetí lokalitě a zároveň odebraný hlas P2.",
        ),
        ("high", "vysoká"),
        (
            "Cluster Enabler for these arrays is sold as MirrorView/CE.",
            "Cluster Enabler pro tato pole se prodává pod názvem MirrorView/CE.",
        ),
        (
            "Arrays with a Cluster Enabler.",
            "Disková pole s nástrojem Cluster Enabler.",
        ),
        (
            "It reverses the replication, so that a running VM can move to the other site.",
            "Obrací směr replikace, takže se běžící VM může přesunout do druhé lokality.",
        ),
        ("accepted", "přijato"),
        ("Dynamic Memory on all virtual machines.", "Dynamic Memory na všech virtuálních počítačích."),
        (
            "The single server of the secondary site runs all of them temporarily, each with less memory.",
            "Jediný server sekundární lokality je po nějakou dobu unese všechny, každý s menší pamětí.",
        ),
        ("Loss of the primary site, recovery and failback", "Ztráta primární lokality, obnova a failback"),
        (
            (
                "An administrator forces quorum and promotes the replicas, and S1 runs all VMs on Dynamic Memory. "
                "After the repair and the resync, the VMs migrate back."
            ),
            (
                "Správce vynutí quorum a povýší repliky a všechny VM běží na S1 díky Dynamic Memory. Po opravě "
                "a resynchronizaci se VM přesunou zpět."
            ),
        ),
    ),
    "quorum": (
        SINGLE_SERVER,
        ("Votes and a witness at a third site", "Hlasy a witness ve třetí lokalitě"),
        ("1+1 with share", "1+1 s witness"),
        ("2+1 with share", "2+1 s witness"),
        ("2+1, share, no vote for P2", "2+1 s witness, P2 bez hlasu"),
        ("2+2 with share", "2+2 s witness"),
        (
            "Three servers fail over as well as four do, once P2 has no vote.",
            "Když P2 nemá hlas, zvládnou tři servery failover stejně dobře jako čtyři.",
        ),
    ),
    "rolling-disaster": (
        ("A rolling disaster", "Postupná katastrofa"),
        ("2+2 with share", "2+2 s witness"),
    ),
    "lan-cut": (
        SINGLE_SERVER,
        ("A LAN failure and the race for the witness", "Výpadek LAN a souboj o witness"),
        ("1+1 with share", "1+1 s witness"),
        ("2+1, node majority", "2+1, většina serverů"),
        (
            "Only 1+1 fails over automatically when a site is lost; the race is the price of that.",
            "Jen 1+1 provede po ztrátě lokality failover automaticky; cenou je souboj o witness.",
        ),
    ),
    "small-survivor": (
        SINGLE_SERVER,
        ("A small surviving server", "Malý zbylý server"),
        ("2+1, static memory", "2+1, statická paměť"),
        ("2+1, Dynamic Memory", "2+1, Dynamic Memory"),
    ),
}
"""By sample: a text, and what stands for it."""
