"""Today's date, which the pure packages take as an argument because they may not read the clock."""

from datetime import UTC, datetime


def local_date() -> str:
    """Return the date in the user's time zone, as YYYY-MM-DD."""
    return datetime.now(tz=UTC).astimezone().date().isoformat()
