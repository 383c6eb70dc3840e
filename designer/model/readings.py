"""Put values that were read from a running system into a part of a design."""

from contextlib import suppress

from pydantic import ValidationError

from designer.base.frozen import Frozen


def with_readings[Part: Frozen](part: Part, **readings: object) -> Part:
    """Return the part with these values. One that is None, or out of its field's range, leaves the field as it is."""
    changes = {name: value for name, value in readings.items() if value is not None and value != getattr(part, name)}
    for name, value in changes.items():
        with suppress(ValidationError):
            part = part.evolve(**{name: value})
    return part
