"""The shipped manual as HTML for the help viewer.

A page is named by its path inside the manual, such as ``model/quorum.md``, and an address may add ``#anchor``. The
HTML refers only to the manual's own files and to web addresses; raw HTML stays text.
"""

import posixpath
import re
from collections import Counter
from collections.abc import Iterator
from html import escape
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token

from designer.assets.loader import manual_root

INDEX = "README.md"
WEB_SCHEMES = ("http", "https", "mailto")
_NOT_SHIPPED = "examples/"
_COMMENT = re.compile(r"^<!--.*?-->$", re.MULTILINE | re.DOTALL)


def page_names() -> tuple[str, ...]:
    """Return the names of all pages in alphabetical order."""
    names = (path.relative_to(manual_root()).as_posix() for path in manual_root().rglob("*.md"))
    return tuple(sorted(filter(is_shipped, names)))


def is_shipped(name: str) -> bool:
    """Return whether the normalized path names a file of the installed manual."""
    path = manual_root() / name
    return not name.startswith(_NOT_SHIPPED) and path.resolve().is_relative_to(manual_root()) and path.is_file()


def page_html(name: str) -> str:
    """Return the page with an anchor in each heading, and with links and images relative to the manual's root.

    Raises ``FileNotFoundError`` if the manual has no such page.
    """
    parser = _parser()
    tokens = parser.parse(_markdown(name))
    for anchor, heading in _headings(tokens):
        heading.children = [_html(f'<a name="{escape(anchor)}">'), *(heading.children or ()), _html("</a>")]
    for token in tokens:
        if token.type == "table_open":
            token.attrs |= {"cellspacing": 0, "cellpadding": 5}
        elif token.type in {"fence", "code_block"}:
            code = escape(token.content.rstrip("\n"))
            token.type = "html_block"
            token.content = f'<table width="100%" cellspacing="0" cellpadding="8"><tr><td class="code"><pre>{code}'
            token.content += "</pre></td></tr></table>"
        elif token.children:
            token.children = list(_relinked(token.children, name))
    return str(parser.renderer.render(tokens, parser.options, {}))


def sections_with(words: str) -> Iterator[tuple[str, str]]:
    """Yield the address and title of each section that contains the text, ignoring case and line breaks."""
    sought = " ".join(words.casefold().split())
    for name in page_names():
        tokens = _parser().parse(_markdown(name))
        anchors = {id(heading): anchor for anchor, heading in _headings(tokens)}
        page, section = "", (name, name)
        sections: dict[tuple[str, str], None] = {}
        for token in tokens:
            text = _plain(token)
            if id(token) in anchors:
                section = f"{name}#{anchors[id(token)]}", f"{page} › {text}" if page else text
                page = page or text
            if sought in " ".join(text.casefold().split()):
                sections[section] = None
        yield from sections


def _parser() -> MarkdownIt:
    return MarkdownIt("commonmark", {"html": False}).enable("table")


def _markdown(name: str) -> str:
    if not (name.endswith(".md") and is_shipped(name)):
        raise FileNotFoundError(name)
    return _COMMENT.sub("", (manual_root() / name).read_text(encoding="utf-8"))


def _headings(tokens: list[Token]) -> Iterator[tuple[str, Token]]:
    """Yield each heading's anchor, formed as GitHub does, and its inline token."""
    seen: Counter[str] = Counter()
    for at, token in enumerate(tokens):
        if token.type == "heading_open":
            anchor = re.sub(r"[^\w\- ]", "", _plain(tokens[at + 1]).lower()).replace(" ", "-")
            yield f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor, tokens[at + 1]
            seen[anchor] += 1


def _plain(token: Token) -> str:
    if token.type == "softbreak":
        return " "
    return "".join(map(_plain, token.children)) if token.children else token.content


def _relinked(tokens: list[Token], page: str) -> Iterator[Token]:
    """Resolve links and images. A link to a file that is not shipped becomes text that says where to find it."""
    elsewhere = ""
    for token in tokens:
        if token.type == "image":
            name = _resolved(str(token.attrs["src"]), page)
            token.attrs["src"] = name
            yield token if is_shipped(name) else _html(f"<i>{escape(token.content)}</i>")
        elif token.type == "link_open" and urlsplit(str(token.attrs["href"])).scheme not in WEB_SCHEMES:
            target, mark, anchor = str(token.attrs["href"]).partition("#")
            name = _resolved(target, page) if target else page
            if name.endswith(".md") and is_shipped(name):
                token.attrs["href"] = name + mark + unquote(anchor)
                yield token
            else:
                elsewhere = posixpath.normpath(posixpath.join("docs", name))
        elif token.type == "link_close" and elsewhere:
            yield _html(f" (<code>{escape(elsewhere)}</code> in the source code)")
            elsewhere = ""
        else:
            yield token


def _resolved(target: str, page: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(target)))


def _html(markup: str) -> Token:
    return Token("html_inline", "", 0, content=markup)
