"""The pictures of the manual's pages, in docs/images. All show the sample `three-variants`."""

from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from reportlab.lib.pagesizes import A4
from reportlab.pdfgen.canvas import Canvas

from designer.app.modes.document.passage_preview import PassagePreview
from pictures.user import MANUAL_IMAGES, User

# As a distributor writes it: the kinds and sizes stand only in the descriptions.
_PRICE_LIST = """\
Part number,Description,Price (EUR),Support per year
SRV-16S,"Rack server, 1 CPU, 16 cores, 384 GB RAM",12400,1240
SRV-24M,"Rack server, 2 CPUs, 24 cores, 512 GB RAM",17500,1750
SRV-32L,"Rack server, 2 CPUs, 32 cores, 768 GB RAM",22900,2290
NV-768,NVMe SSD 7.68 TB,2600,
ARR-15,"All-flash array, 15 TB usable",31000,3700
ARR-30,"All-flash array, 30 TB usable",46000,5500
SW-24,"Ethernet switch, 24 ports, 25 Gbit/s",7900,790
WS-DC16,"Windows Server 2025 Datacenter, 16 cores",6200,
INST-1,Installation and handover,4800,
"""
_ROOM_ABOVE = 100


def modes(user: User) -> None:
    open_sample(user)
    user.shoot("design", MANUAL_IMAGES)
    user.click("Network")
    user.shoot("network", MANUAL_IMAGES)
    user.click("Requirements")
    user.shoot("requirements", MANUAL_IMAGES)
    user.click("Compare")
    user.shoot("compare", MANUAL_IMAGES)
    user.click("Document")
    user.shoot("document", MANUAL_IMAGES)
    user.click("Present")
    for _ in range(3):
        user.press(Qt.Key.Key_PageDown)
    user.shoot("present", MANUAL_IMAGES)
    user.press(Qt.Key.Key_Escape)
    _reword(
        user, "summary/recommendation", "We recommend 2+1. It needs one server less than 2+2, and meets every target."
    )
    user.shoot("wording", MANUAL_IMAGES)


def scenario(user: User) -> None:
    open_sample(user)
    user.click("Simulate")
    user.click("Start again")
    for action in ("drain P2", "fail Praha"):
        user.click("Add an action…")
        user.enter(action)
    for _ in range(3):
        user.click("nextAction")
    user.line("Failure: Praha")
    user.shoot("simulate", MANUAL_IMAGES)


def tiers(user: User) -> None:
    open_sample(user)
    user.click("Requirements")
    user.click("+ Add a recovery tier")
    user.type("Name", "ERP")
    user.type("Add VMs", "erp*, shop")
    user.type("RTO for a lost site", "5 min")
    user.click("OK")
    user.click("+ Add a recovery tier")
    user.type("Name", "Can wait")
    user.type("Add VMs", "wiki, logs, print")
    user.click("A restore from backup is enough")
    user.click("OK")
    user.dismiss()
    user.click("Edit VMs")
    user.shoot("vms", MANUAL_IMAGES)


def firm(user: User) -> None:
    open_sample(user)
    user.click("Compare")
    user.tab("Cost")
    (user.folder / "distributor.csv").write_text(_PRICE_LIST, encoding="utf-8")
    user.with_file("distributor.csv", user.click, "Load price list…")
    user.shoot("price-list", MANUAL_IMAGES)
    user.click("Load")
    user.dismiss()
    user.shoot("cost", MANUAL_IMAGES)
    user.click("Document")
    user.click("Template…")
    user.type("Company", "Example Systems")
    for part, band_height in (("cover", 160), ("letterhead", 40)):
        _write_stationery(user.folder / f"{part}.pdf", band_height)
        user.with_file(f"{part}.pdf", user.click, f"Choose the firm's {part}")
    user.shoot("template", MANUAL_IMAGES)
    user.click("OK")


def open_sample(user: User) -> None:
    user.click("sample:three-variants")
    user.click("Close the explanation")


def scroll_to(user: User, passage: str) -> None:
    preview = user.one(PassagePreview)
    scroll_bar = preview.verticalScrollBar()
    scroll_bar.setValue(scroll_bar.value() + round(preview.boxes_of(passage)[0].top()) - _ROOM_ABOVE)
    user.settle()


def _reword(user: User, passage: str, text: str) -> None:
    scroll_to(user, passage)
    preview = user.one(PassagePreview)
    middle = preview.boxes_of(passage)[0].center().toPoint()
    QTest.mouseClick(preview.viewport(), Qt.MouseButton.LeftButton, pos=middle)
    user.settle()
    user.press(Qt.Key.Key_Return)
    user.overwrite(text)


def _write_stationery(path: Path, band_height: int) -> None:
    """Write a page with the firm's name on a band at its top."""
    width, height = A4
    page = Canvas(str(path), pagesize=A4)
    page.setFillColor("#1f4e79")
    page.rect(0, height - band_height, width, band_height, stroke=0, fill=1)
    page.setFillColor("white")
    page.drawString(56, height - 25, "Example Systems")
    page.save()
