"""The frames of a film as uncompressed YUV 4:2:0 in an IVF stream, whose time stamps let unchanged frames be left out.

IVF is a 32-byte header, and then each frame after its length and time stamp.
"""

import struct
from collections.abc import Iterable, Iterator

from PIL import Image

from designer.report.animation.raster import Patch

_BT709 = (
    *(0.182586, 0.614231, 0.062007, 16.0),
    *(-0.100644, -0.338572, 0.439216, 128.0),
    *(0.439216, -0.398942, -0.040274, 128.0),
)
"""From RGB to Y, Cb and Cr in the limited range of video."""
_SUBSAMPLING = (1, 2, 2)
_HEADER, _FRAME = struct.Struct("<4sHH4sHHIII4x"), struct.Struct("<IQ")


def yuv_stream(patches: Iterable[list[Patch]], size: tuple[int, int], per_second: int, count: int) -> Iterator[bytes]:
    """Yield the stream of ``count`` frames in pieces. Only the patches are converted."""
    width, height = size
    yield _HEADER.pack(b"DKIF", 0, _HEADER.size, b"I420", width, height, per_second, 1, count)
    planes = [Image.new("L", (width // step, height // step)) for step in _SUBSAMPLING]
    for number, of_frame in enumerate(patches):
        for image, (left, top) in of_frame:
            for plane, band, step in zip(planes, image.convert("RGB", _BT709).split(), _SUBSAMPLING, strict=True):
                plane.paste(band.reduce(step), (left // step, top // step))
        # The last two frames give the video its length, and the last one its duration.
        if not of_frame and number < count - 2:
            continue
        yield _FRAME.pack(width * height * 3 // 2, number)
        yield from (plane.tobytes() for plane in planes)
