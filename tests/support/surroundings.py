"""Boxes and arrows around a generated design."""

from designer.model.layout import Place
from designer.model.note import Note
from designer.model.prices import Price
from designer.model.surroundings import Arrow, ArrowHeads, BoxIcon, ExternalBox
from designer.model.view import View

USERS = ExternalBox(id="box-1", name="Users", detail="12 branches", icon=BoxIcon.USERS)
FIREWALL = ExternalBox(id="box-2", name="Firewall", detail="existing", icon=BoxIcon.FIREWALL, site="site-p")
BACKUP = ExternalBox(
    id="box-3", name="Backup server", detail="60 TB", icon=BoxIcon.BACKUP, site="site-p", price=Price(once=9000)
)
COPY = ExternalBox(id="box-4", name="Backup copy", detail="immutable", icon=BoxIcon.BACKUP, site="site-s")
ACCESS = Arrow(id="arrow-1", a=USERS.id, b=FIREWALL.id)
NIGHTLY = Arrow(id="arrow-2", name="nightly", a=BACKUP.id, b=COPY.id)


def surrounded(design):
    return design.evolve(boxes=(USERS, FIREWALL, BACKUP, COPY), arrows=(ACCESS, NIGHTLY))


DMZ = ExternalBox(id="box-5", name="DMZ", is_frame=True)
WALL = ExternalBox(id="box-6", name="Firewall", icon=BoxIcon.FIREWALL)
PROXY = ExternalBox(id="box-7", name="Reverse proxy")
PLAIN_LINE = Arrow(id="arrow-3", a=WALL.id, b=PROXY.id, heads=ArrowHeads.NONE)
TWO_HEADED = Arrow(id="arrow-4", a=WALL.id, b="site-p", heads=ArrowHeads.BOTH, is_dashed=True)
CORE = ExternalBox(id="box-8", name="Core", icon=BoxIcon.SWITCH, view=View.NETWORK)
UPLINK = Arrow(id="arrow-5", name="uplink", a=CORE.id, b="site-p", view=View.NETWORK)
REMARK = Note(id="note-8", text="Ordered for March", about=UPLINK.id, view=View.NETWORK)


def annotated(design):
    """A DMZ left of the sites, a note on the replication, and a box with an arrow and a note in the network view."""
    callout = Note(id="note-7", text="Dark fibre over two routes", about=design.replication_links[0].id)
    places = (
        Place(element=DMZ.id, x=-280, y=280, width=248, height=264),
        Place(element=WALL.id, x=-256, y=320),
        Place(element=PROXY.id, x=-256, y=456),
        Place(element=callout.id, x=560, y=760),
        Place(element=CORE.id, x=-360, y=80),
        Place(element=REMARK.id, x=-260, y=240),
    )
    return design.evolve(
        boxes=(DMZ, WALL, PROXY, CORE),
        arrows=(PLAIN_LINE, TWO_HEADED, UPLINK),
        notes=(callout, REMARK),
        layout=design.layout.with_places(*places),
    )
