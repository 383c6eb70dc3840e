"""Headless Chromium, driven through ChromeDriver's HTTP interface on the loopback address."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser")
DRIVER = shutil.which("chromedriver")
LEFT, RIGHT, HOME, END, PAGE_DOWN = "\ue012", "\ue014", "\ue011", "\ue010", "\ue00f"
_ARGUMENTS = (
    "--headless",
    "--no-sandbox",  # the sandbox refuses to run as root, as in a container
    "--disable-dev-shm-usage",
    "--disable-gpu",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND",
    "--window-size=1280,900",
)


class Browser:
    def __init__(self, port: int) -> None:
        self._port, self._session = port, "/session"
        capabilities = {
            "goog:chromeOptions": {"binary": CHROMIUM, "args": _ARGUMENTS},
            "goog:loggingPrefs": {"browser": "ALL", "performance": "ALL"},
        }
        self._session += "/" + self.call("", capabilities={"alwaysMatch": capabilities})["sessionId"]

    def call(self, path: str, method: str = "POST", **body: object) -> Any:
        with closing(HTTPConnection("127.0.0.1", self._port, timeout=90)) as connection:
            connection.request(method, self._session + path, json.dumps(body) if method == "POST" else None)
            response = connection.getresponse()
            value = json.load(response)["value"]
        assert response.status == 200, value
        return value

    def open(self, page: Path, *, reduced_motion: bool = False) -> None:
        """Load a file; the logs start afresh."""
        feature = {"name": "prefers-reduced-motion", "value": "reduce" if reduced_motion else "no-preference"}
        self.call("/goog/cdp/execute", cmd="Emulation.setEmulatedMedia", params={"features": [feature]})
        self.requests()
        self.console()
        self.call("/url", url=page.as_uri())

    def value(self, expression: str) -> Any:
        return self.call("/execute/sync", script=f"return {expression}", args=[])

    def wait_for(self, condition: str) -> None:
        """Return once the expression is true; fails after the driver's 30 seconds."""
        script = f"const poll = () => ({condition}) ? arguments[0]() : setTimeout(poll, 10); poll()"
        self.call("/execute/async", script=script, args=[])

    def click(self, selector: str) -> None:
        """Click the centre of an element."""
        (element,) = self.call("/element", using="css selector", value=selector).values()
        self.call(f"/element/{element}/click")

    def press(self, key: str) -> None:
        strokes = [{"type": "keyDown", "value": key}, {"type": "keyUp", "value": key}]
        self.call("/actions", actions=[{"type": "key", "id": "keyboard", "actions": strokes}])

    def requests(self) -> list[str]:
        """The addresses that the page has requested since the last call, without inline data."""
        events = [json.loads(entry["message"])["message"] for entry in self.call("/se/log", type="performance")]
        sent = [event["params"]["request"]["url"] for event in events if event["method"] == "Network.requestWillBeSent"]
        return [url for url in sent if not url.startswith("data:")]

    def console(self) -> list[str]:
        """Errors and warnings since the last call, including whatever the content security policy blocked."""
        return [entry["message"] for entry in self.call("/se/log", type="browser")]


@contextmanager
def chromium() -> Iterator[Browser]:
    with subprocess.Popen([DRIVER, "--port=0"], stdout=subprocess.PIPE, encoding="utf-8") as driver:
        try:
            started = next(filter(None, (re.search(r"successfully on port (\d+)", line) for line in driver.stdout)))
            browser = Browser(int(started[1]))
            try:
                yield browser
            finally:
                browser.call("", "DELETE")
        finally:
            driver.terminate()
