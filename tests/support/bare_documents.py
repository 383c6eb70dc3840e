"""A content tree whose cover and margins say next to nothing, so that a test finds only its own texts."""

from designer.report.content import Cover, Document, PageMarks, numbered


def bare_document(*blocks, watermark="", **fields):
    cover = Cover("Kind", "Title", "", None, "", ())
    marks = PageMarks("Title", "", "", "", "0" * 12, "Program", watermark)
    return Document(cover, numbered(blocks), marks, subject="", **fields)
