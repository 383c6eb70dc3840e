"""The command lines that the benchmark ``waits`` times. They run in a folder with ``project.geocluster``."""

import shlex

_SITE_LOSS = "--fail site:site-p"
_ROUND = ("drain p1", "resume p1", "fail node:p2", "repair node:p2", "failback")
_HUNDRED_ACTIONS = shlex.join(word for action in _ROUND * 20 for word in ("--do", action))

COMMANDS = {
    "import": "import inventory.csv -o imported.geocluster",
    "import, Propose": "import inventory.csv -o proposed.geocluster --nodes auto --storage any",
    "update": "update project.geocluster -o grown.geocluster --growth 30 --follow",
    "check": "check project.geocluster",
    "failures": "failures project.geocluster",
    "availability": "availability project.geocluster",
    "compare": "compare project.geocluster",
    "sweep up to 2+1": "sweep project.geocluster --max 2+1 --executor none",
    "explore": "explore project.geocluster --executor none",
    "prices": "prices project.geocluster -o parts.xlsx",
    "texts": "texts project.geocluster",
    "draw": "draw project.geocluster -o diagram.png",
    "simulate a site's loss": f"simulate project.geocluster {_SITE_LOSS}",
    "simulate Patch night": "simulate project.geocluster --scenario patch-night",
    "simulate Site outage": "simulate project.geocluster --scenario site-outage",
    "simulate Disaster and return": "simulate project.geocluster --scenario disaster-and-return",
    "simulate, If this fails now": "simulate project.geocluster --do 'drain p1' --if-fails",
    "animate a site's loss, HTML": f"animate project.geocluster {_SITE_LOSS} -o film.html",
    "animate a site's loss, GIF": f"animate project.geocluster {_SITE_LOSS} -o film.gif",
    "animate all variants": f"animate project.geocluster {_SITE_LOSS} --all-designs -o variants.html",
    "animate 100 actions": f"animate project.geocluster {_HUNDRED_ACTIONS} -o long.html",
    "report, PDF": "report project.geocluster -o document.pdf",
    "report, low-level design": "report project.geocluster -o details.pdf --profile lld",
    "report, Word": "report project.geocluster -o document.docx",
    "report, Excel": "report project.geocluster -o tables.xlsx",
    "report, slides": "report project.geocluster -o slides.pptx",
    "runbook": "runbook project.geocluster -o runbook.md",
    "export": "export project.geocluster -o handover",
}
