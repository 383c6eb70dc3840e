"""The command lines that the benchmark ``waits`` times.

They run in a folder with ``inventory.csv``, its ``project.geocluster``, the projects of ``FURTHER_PROJECTS``,
and those that ``today_projects.py`` writes.
"""

import shlex

_SITE_LOSS = "--fail site:site-p"
_ROUND = ("drain p1", "resume p1", "fail node:p2", "repair node:p2", "failback")
_HUNDRED_ACTIONS = shlex.join(word for action in _ROUND * 20 for word in ("--do", action))

FURTHER_PROJECTS = {
    "backup.geocluster": "update project.geocluster --backup days=14 --backup immutable-days=14",
    "replica.geocluster": "import inventory.csv --storage hyper-v-replica --nodes {nodes}",
}
"""The command line that writes each project, without its output file."""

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
    "report, the review of Today": "report today.geocluster -o review.pdf",
    "report, Today's improvement": "report improved.geocluster -o improvement.pdf",
    "runbook": "runbook project.geocluster -o runbook.md",
    "export": "export project.geocluster -o handover",
}

NEW_COMMANDS = {
    "simulate ransomware and a restore": "simulate backup.geocluster --do 'fail ransomware' --do 'restore all'",
    "simulate a test failover": "simulate replica.geocluster --do test-failover --do end-test",
    "simulate a drain on a slow link": "simulate project.geocluster --do 'fail link:link-lan~loss=1' --do 'drain s1'",
}
"""What the earlier release cannot do, so these have no ratio."""
