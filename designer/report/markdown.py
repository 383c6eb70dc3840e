"""Convert the architect's Markdown (CommonMark with tables) to content blocks.

Raw HTML stays text, images come from the project, and nothing is ever fetched.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode as Node

from designer.base.texts import msg, truncated
from designer.model.project_data.authoring import StoredImage
from designer.report.content import (
    Align,
    Block,
    Code,
    Illustration,
    ListEntry,
    NestedList,
    PlainTable,
    Prose,
    Section,
    Span,
    Spans,
    plain_text,
)
from designer.report.images import Bitmap, bitmap_of

_SCHEMES = ("http://", "https://", "mailto:")
_ALIGNS = {"text-align:right": Align.RIGHT, "text-align:center": Align.CENTRE}
_LISTS = ("bullet_list", "ordered_list")
_MAX_NESTING = 60
_LONGEST_HEADING = 200
_LONGEST_NAME = 80
_PLAIN = Span("")


def blocks_of(markdown: str, images: Sequence[StoredImage] = ()) -> tuple[Block, ...]:
    """Return the text before the first heading, then a section for each heading; lower headings nest in it."""
    try:
        tree = _tree(markdown)
        _describe_missing_images(tree, images)
        return _sections(tree.children, images)
    except RecursionError:  # emphasis nested hundreds deep
        return (Prose((Span(markdown),)),)


def missing_images(markdown: str, images: Sequence[StoredImage]) -> tuple[str, ...]:
    """Return the names and addresses of the images whose description is printed instead."""
    try:
        names = dict.fromkeys(str(node.attrs["src"]) for node in _image_nodes(_tree(markdown)))
    except RecursionError:
        return ()
    return tuple(truncated(name, _LONGEST_NAME) for name in names if _bitmap(name, images) is None)


def _tree(markdown: str) -> Node:
    parser = MarkdownIt("commonmark", {"html": False, "maxNesting": _MAX_NESTING}).enable("table")
    return Node(parser.parse(markdown))


def _image_nodes(parent: Node) -> Iterator[Node]:
    return (node for node in parent.walk() if node.type == "image")


def _describe_missing_images(tree: Node, images: Sequence[StoredImage]) -> None:
    """Turn each image that the project lacks into its description, in its place in the text."""
    for node in tuple(_image_nodes(tree)):
        if node.token is not None and _bitmap(str(node.attrs["src"]), images) is None:
            node.token.type = "description"


def _bitmap(name: str, images: Sequence[StoredImage]) -> Bitmap | None:
    return next((bitmap_of(image) for image in images if image.name == name), None)


def _illustrations(parent: Node, images: Sequence[StoredImage]) -> Iterator[Block]:
    """Yield a figure for each image. Its title, or else its caption, is the alternative text."""
    for node in _image_nodes(parent):
        name, caption = str(node.attrs["src"]), plain_text(_spans(node)).strip()
        if bitmap := _bitmap(name, images):
            yield Illustration(bitmap, caption, str(node.attrs.get("title", "")) or caption or msg("Image"))


def _sections(nodes: Sequence[Node], images: Sequence[StoredImage]) -> tuple[Block, ...]:
    blocks: list[Block] = []
    at = 0
    while at < len(nodes):
        node = nodes[at]
        at += 1
        if not _is_heading(node):
            blocks += (*_blocks(node), *_illustrations(node, images))
            continue
        start = at
        while at < len(nodes) and not (_is_heading(nodes[at]) and nodes[at].tag <= node.tag):
            at += 1
        title = plain_text(_spans(node)).strip()
        inside = (*_illustrations(node, images), *_sections(nodes[start:at], images))
        blocks += [Section(title, inside)] if title else inside
    return tuple(blocks)


def _is_heading(node: Node) -> bool:
    """A very long heading is a paragraph that happens to be followed by a rule."""
    return node.type == "heading" and len(node.children[0].content) <= _LONGEST_HEADING


def _blocks(node: Node) -> Iterator[Block]:
    match node.type:
        case "paragraph" | "heading" if plain_text(spans := _spans(node)).strip():
            yield Prose(spans)
        case "fence" | "code_block" if node.content.strip():
            yield Code(node.content.rstrip("\n").expandtabs(4))
        case "blockquote":
            for child in node.children:
                yield from (
                    replace(block, quoted=True) if isinstance(block, Prose) else block for block in _blocks(child)
                )
        case "table":
            yield _table(node)
        case kind if kind in _LISTS:
            yield from _joined(_entries(node, 0))


def _entries(node: Node, depth: int) -> Iterator[ListEntry | Block]:
    """Yield a list's paragraphs, and between them the code and tables that its items contain."""
    for count, item in enumerate(node.children, start=int(node.attrs.get("start", 1))):
        parts = list(item.children)
        first = _spans(parts.pop(0)) if parts and parts[0].type == "paragraph" else ()
        yield ListEntry(first, depth, count if node.type == "ordered_list" else None)
        for part in parts:
            if part.type in _LISTS:
                yield from _entries(part, depth + 1)
                continue
            for block in _blocks(part):
                yield ListEntry(block.spans, depth, continued=True) if isinstance(block, Prose) else block


def _joined(parts: Iterator[ListEntry | Block]) -> Iterator[Block]:
    entries: list[ListEntry] = []
    for part in parts:
        if isinstance(part, ListEntry):
            entries.append(part)
            continue
        if entries:
            yield NestedList(tuple(entries))
        entries = []
        yield part
    if entries:
        yield NestedList(tuple(entries))


def _table(node: Node) -> PlainTable:
    head, *rows = (row.children for part in node.children for row in part.children)
    return PlainTable(
        head=tuple(map(_spans, head)),
        rows=tuple(tuple(map(_spans, row)) for row in rows),
        aligns=tuple(_ALIGNS.get(str(cell.attrs.get("style")), Align.LEFT) for cell in head),
    )


def _spans(node: Node) -> Spans:
    return tuple(span for span in _styled(node, _PLAIN) if span.text)


def _styled(parent: Node, style: Span) -> Iterator[Span]:
    for node in parent.children:
        match node.type:
            case "text" | "text_special":
                yield replace(style, text=node.content)
            case "code_inline":
                yield replace(style, text=node.content, code=True)
            case "softbreak" | "hardbreak":
                yield replace(style, text=" " if node.type == "softbreak" else "\n")
            case "image":  # printed after the block
                pass
            case "strong":
                yield from _styled(node, replace(style, bold=True))
            case "em":
                yield from _styled(node, replace(style, italic=True))
            case "link" if (address := str(node.attrs["href"])).lower().startswith(_SCHEMES):
                yield from _styled(node, replace(style, link=address))
            case _:
                yield from _styled(node, style)
