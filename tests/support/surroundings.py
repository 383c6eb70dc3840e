"""Boxes and arrows around a generated design."""

from designer.model.prices import Price
from designer.model.surroundings import Arrow, BoxIcon, ExternalBox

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
