"""The README's pictures of drawing, comparing and exporting, and its film."""

from PySide6.QtCore import QRect, Qt

from pictures.camera import Camera
from pictures.manual import open_sample, scroll_to
from pictures.user import ROOT, WINDOW_SIZE, User

_IMAGES = ROOT / "packaging" / "readme"
_SIZE = (1080, 680)
"""Smaller than the manual's window, so that the texts stay legible at the width of the README."""
_ASPECT = 1.6


def jobs(user: User) -> None:
    user.window.resize(*_SIZE)
    open_sample(user)
    _shoot_part(user, "draw", left=70, top=150, width=736)
    user.click("Compare")
    _shoot_part(user, "compare", left=0, top=78, width=740)
    user.window.resize(*WINDOW_SIZE)
    user.click("Document")
    scroll_to(user, "summary/recommendation")
    _shoot_part(user, "export", left=304, top=160, width=654)


def film(user: User) -> None:
    """A VM is dragged to the other site, the primary site fails, and the cluster returns."""
    user.window.resize(*_SIZE)
    open_sample(user)
    user.click("Simulate")
    user.click("Start again")
    camera = Camera(user)
    camera.hold(0.8)

    camera.drag(camera.on_canvas("vm-01"), camera.on_canvas("s1", down=0.8))
    camera.play(6)
    camera.click_button("Show the whole design")
    camera.hold(0.5)

    camera.click(camera.on_canvas("site-p", across=0.1, down=0.58), Qt.MouseButton.RightButton)
    camera.pick("Fail")
    camera.pick("Praha")
    camera.play(6)

    camera.click_button("Repair: Praha")
    camera.play(2)
    camera.click_button("Fail the VMs back")
    camera.play(3.5)
    camera.hold(1.5)
    camera.save(_IMAGES / "operate.gif")


def _shoot_part(user: User, name: str, *, left: int, top: int, width: int) -> None:
    """All parts have the same shape, so that they fill the README's table evenly."""
    user.shoot(name, _IMAGES, QRect(left, top, width, round(width / _ASPECT)))
