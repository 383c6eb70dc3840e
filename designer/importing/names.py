"""Sanitize imported names."""


def sanitize_name(text: str, most: int) -> str:
    """Reduce the text to one line of at most ``most`` printable characters."""
    line = " ".join("".join(sign if sign.isprintable() else " " for sign in text).split())
    return line if len(line) <= most else line[: most - 1] + "…"
