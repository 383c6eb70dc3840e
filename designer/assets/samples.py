"""The sample projects and what each demonstrates.

An example is a whole project, which opens on its drawing. A lesson makes one point, and opens in Simulate.
"""

from msgspec import Struct

from designer.assets.loader import PROJECT_SUFFIX, resource_bytes, sample_bytes
from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg


class Lesson(Struct, frozen=True):
    """The run that a lesson plays, and what is said at its end.

    ``scenario`` is the id of a saved scenario, or the name of a standard one. ``conclusion`` says what prevents the
    outcome, or, if the run ``ends_well``, what makes it good.
    """

    design: str
    scenario: str
    conclusion: Message
    ends_well: bool = False


class Sample(Struct, frozen=True):
    """One shipped project or other file: its name without suffix, its title, and the explanation of what it shows.

    ``resource`` is the place among the resources of a file that is no project. ``question`` is what the sample
    answers, and heads its card on the welcome page.
    """

    name: str
    title: Message
    shows: Message
    resource: str = ""
    question: Message | None = None
    lesson: Lesson | None = None

    @property
    def heading(self) -> Message:
        return self.question or self.title

    @property
    def label(self) -> Message:
        """Its entry in the menu and the search, which also names its group."""
        if self.lesson is None:
            return msg("Example: {question}", question=self.heading)
        return msg("Lesson: {question}", question=self.heading)

    @property
    def is_project(self) -> bool:
        return not self.resource

    @property
    def file_name(self) -> str:
        return f"{self.name}{PROJECT_SUFFIX}" if self.is_project else self.resource.rpartition("/")[2]

    @property
    def content(self) -> bytes:
        return sample_bytes(self.name) if self.is_project else resource_bytes(self.resource)


THREE_VARIANTS = Sample(
    "three-variants",
    msg("Three variants: 1+1, 2+1 or 2+2"),
    msg(
        "Ten VMs must survive the loss of a server or a site. 2+1 means two servers in Praha and one in Kolín. "
        "It is the cheapest variant that meets all of the client's targets, because 1+1 cannot restart a VM at "
        "its own site and 2+2 needs a fourth server."
    ),
    question=msg("How many servers does each site need?"),
)
"""The sample that a newcomer sees first, and that the guided tour shows."""

ARTICLE = Sample(
    "article",
    msg("Hyper-V across two sites: 1+1, 2+2 or 2+1"),
    msg(
        "These variants were considered for a real cluster on Windows Server 2008 R2. The client chose 2+1, because "
        "1+1 restarts a failed server's VMs at the other site and 2+2 needs a fourth server. If the primary site is "
        "lost, an administrator starts all VMs on the remaining server, where they get less memory."
    ),
    question=msg("Why did a real client choose 2+1?"),
)

EXAMPLES: tuple[Sample, ...] = (
    THREE_VARIANTS,
    ARTICLE,
    Sample(
        "active-active",
        msg("Active-active arrays: 2+2, 3+3 or 4+2"),
        msg(
            "120 VMs use two storage arrays, one at each site, that both serve the same data. If one array fails, "
            "the VMs keep running. If either site is lost, 2+2 and 3+3 restart the VMs automatically. 4+2 needs an "
            "administrator when the site with four servers is lost."
        ),
        question=msg("How do 120 VMs survive the loss of either site?"),
    ),
    Sample(
        "stretch-or-replicate",
        msg("Stretch or replicate"),
        msg(
            "There are three variants for 120 VMs: one stretched cluster, two clusters with Hyper-V Replica, and a "
            "single site. Production must run again within four hours of losing a site. Two clusters are the cheapest "
            "way to meet that target. A single site would need days to restore from backup."
        ),
        question=msg("One cluster across both sites, or two clusters?"),
    ),
    Sample(
        "existing-cluster",
        msg("Improve a cluster that exists"),
        msg(
            "The tab “Today” shows the client's current cluster, which would stop if the primary site were lost. "
            "“Improved” keeps the same servers and arrays. It adds memory, moves the witness to the cloud and copies "
            "one more volume to the other site, so that all VMs restart automatically. Only the additions count as "
            "costs."
        ),
        question=msg("What should change in an existing cluster?"),
    ),
)

LESSONS: tuple[Sample, ...] = (
    Sample(
        "quorum",
        msg("Votes and a witness at a third site"),
        msg(
            "A cluster runs only while it has quorum: more than half of all votes. Here each of the three servers has "
            "a vote, and so has the witness, a file share at a third site. In this lesson the primary site fails, and "
            "it holds two of the four votes."
        ),
        question=msg("Why can a healthy site fail to take over?"),
        lesson=Lesson(
            "two-plus-one-share",
            "site-loss",
            msg(
                "Take away the vote of server P2, as the variant “2+1, share, no vote for P2” does. S1 and the "
                "witness then have two of three votes, and the VMs restart automatically. So they do in 1+1 and "
                "2+2. The price is that both sites race for the witness if the one network link between them fails."
            ),
        ),
    ),
    Sample(
        "lan-cut",
        msg("A LAN failure and the race for the witness"),
        msg(
            "Each site has one server, and one network link (LAN) joins them. When that link fails, neither server "
            "knows whether the other still runs. Both race for the witness, a file share at a third site. The "
            "winner carries on, and the loser leaves the cluster."
        ),
        question=msg("Which site carries on if the link between them fails?"),
        lesson=Lesson(
            "one-plus-one",
            "lan-cut",
            msg(
                "Add a second network link on a separate route, so that one failure cannot part the servers. Here "
                "P1 won, but S1 could have won too, and the VMs would have had to restart. The variant 2+1 has no "
                "witness and no race, but it needs an administrator when the primary site is lost."
            ),
        ),
    ),
    Sample(
        "rolling-disaster",
        msg("A rolling disaster"),
        msg(
            "The storage array at the primary site copies every write to the secondary site. First the link for this "
            "replication fails, and the VMs keep running. Ten minutes later the primary site fails too. The remaining "
            "copy lacks those ten minutes, so an administrator must decide whether to use it."
        ),
        question=msg("What if replication stops before a site fails?"),
        lesson=Lesson(
            "two-plus-two",
            "rolling-disaster",
            msg(
                "Treat stopped replication as an emergency: repair the link, and resume replication. If the copy "
                "catches up before the site fails, the VMs restart automatically and lose no data. The same is true "
                "if the site fails while replication still works, as in the scenario “The primary site at once”."
            ),
        ),
    ),
    Sample(
        "small-survivor",
        msg("A small surviving server"),
        msg(
            "Five VMs run on two servers at the primary site, and in this lesson both servers fail. The only server "
            "at the secondary site, S1, has 16 GiB of memory. The VMs have static memory, so a VM starts only if S1 "
            "can give it the full amount. Together they need 23 GiB."
        ),
        question=msg("Can one small server run all the VMs?"),
        lesson=Lesson(
            "static-memory",
            "nodes-loss",
            msg(
                "Give S1 enough memory for all VMs, or use Dynamic Memory, which lets a VM start with a part of its "
                "memory. In the variant “2+1, Dynamic Memory” all five VMs start on the same small server, "
                "although they get less memory than they ask for."
            ),
        ),
    ),
    Sample(
        "storage-replica",
        msg("Storage Replica: 2+2"),
        msg(
            "Storage Replica, a part of Windows Server, copies each volume to the other site, but only the original "
            "can be used. In this lesson VM-01 moves to the secondary site while it runs. Its disk stays at the "
            "primary site, so the VM will read and write across the link between the sites."
        ),
        question=msg("Does a VM's disk follow it to the other site?"),
        lesson=Lesson(
            "two-plus-two",
            "live-migration",
            msg(
                "Move the whole volume to the secondary site, together with all the VMs that are stored on it. "
                "Replication then changes direction, and no VM has to reach its disk across the link between the "
                "sites."
            ),
        ),
    ),
    Sample(
        "s2d-campus",
        msg("Storage Spaces Direct campus: 1+1 or 2+2"),
        msg(
            "This cluster has no storage arrays. Storage Spaces Direct keeps the data on the drives of four servers, "
            "which stand in two racks. In this lesson rack 1 fails, with two of the servers and all their drives."
        ),
        question=msg("How does the data survive the loss of a rack?"),
        lesson=Lesson(
            "two-plus-two",
            "rack-loss",
            msg(
                "Each of the four servers holds a copy of the data, so two copies remain in rack 2, and the VMs "
                "restart there automatically. The variant 1+1 also survives, but with a single copy, on one server "
                "that has too little memory and too few processor cores to spare."
            ),
            ends_well=True,
        ),
    ),
)

SAMPLES = (*EXAMPLES, *LESSONS)
"""In the order in which they are offered."""

INVENTORY = Sample(
    "inventory",
    msg("A sample inventory to import"),
    msg("A CSV list of 60 invented VMs in two clusters, for the sizing tutorial."),
    resource="inventories/inventory.csv",
)

PRICE_LIST = Sample(
    "price-list",
    msg("An example price list"),
    msg("A CSV list of invented models and prices, for the sizing tutorial."),
    resource="inventories/price-list.csv",
)

WORD_TEMPLATE = Sample(
    "word-template",
    msg("An example Word template"),
    msg("A cover, a legal page, a header and a footer, from which to make your company's template."),
    resource="templates/word-template.docx",
)

OTHER_SAMPLES = (INVENTORY, PRICE_LIST, WORD_TEMPLATE)
"""The files that are no projects."""


def sample(name: str) -> Sample:
    """The sample of this name; raises ``UnknownElement`` (code ``sample-unknown``) for any other."""
    for candidate in (*SAMPLES, *OTHER_SAMPLES):
        if candidate.name == name:
            return candidate
    raise UnknownElement(
        "sample-unknown",
        msg(
            "There is no sample {name}. The samples are {names}.",
            name=name,
            names=tuple(candidate.name for candidate in (*SAMPLES, *OTHER_SAMPLES)),
        ),
    )
