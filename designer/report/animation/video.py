"""A film as an MP4 video, encoded by the ffmpeg that is installed on the system."""

import errno
import shutil
import subprocess
from collections.abc import Callable, Iterator
from contextlib import suppress
from math import ceil
from pathlib import Path
from tempfile import TemporaryDirectory

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.drawing.graphics.ink import Palette
from designer.drawing.graphics.xml_text import xml_safe
from designer.film.playable import Playable
from designer.report.animation.raster import Patch, Raster
from designer.report.animation.yuv_stream import yuv_stream

_LIMIT = (1920, 1080)
_PER_SECOND = 20
_POLL_S = 0.1
_CLOSED_PIPE = frozenset({errno.EPIPE, errno.EINVAL})
"""ffmpeg has stopped, and its log says why. Windows reports the second."""
_NO_CONSOLE = getattr(subprocess, "CREATE_NO_WINDOW", 0)
"""Keeps Windows from opening a console window for ffmpeg."""
_ENCODING = (
    *("-vf", f"setparams=colorspace=bt709,fps={_PER_SECOND}", "-colorspace", "bt709", "-pix_fmt", "yuv420p"),
    *("-q:v", "2", "-movflags", "+faststart"),
)
"""No codec is named: ffmpeg takes H.264 if it was built with it, else MPEG-4, to which the quality applies.

The frames that the stream leaves out are repeated, because not every player and editor takes a variable frame rate.
"""
_QUICK_X264 = ("-preset", "ultrafast")
_REPRODUCIBLE = ("-fflags", "+bitexact", "-flags:v", "+bitexact", "-threads", "1")


def find_ffmpeg() -> str:
    """Return the path of ffmpeg. Raises ``ReportFailed`` if it is not installed."""
    program = shutil.which("ffmpeg")
    if program is None:
        message = msg(
            "MP4 export requires ffmpeg: install it (on Debian, sudo apt-get install ffmpeg; for other systems, see "
            "ffmpeg.org), or export as HTML or GIF."
        )
        raise ReportFailed("ffmpeg-missing", message)
    return program


def video(
    film: Playable, palette: Palette, *, title: str, reproducible: bool, progress: Callable[[float], None]
) -> bytes:
    """Return the MP4 file. Raises ``ReportFailed``."""
    program = find_ffmpeg()
    raster, count = Raster(film, palette, _LIMIT), ceil(film.length_s * _PER_SECOND)

    def patches() -> Iterator[list[Patch]]:
        for number, of_frame in enumerate(raster.patches(film.cue_at((at + 1) / _PER_SECOND) for at in range(count))):
            progress(number / count)
            yield of_frame

    frames = yuv_stream(patches(), raster.size, _PER_SECOND, count)
    try:
        command = [
            *(program, "-loglevel", "error", "-f", "ivf", "-i", "pipe:0"),
            *_ENCODING,
            *(_QUICK_X264 if _has_x264(program) else ()),
            *(_REPRODUCIBLE if reproducible else ()),
            *("-metadata", f"title={xml_safe(title)}"),
        ]
        with TemporaryDirectory(prefix="geocluster-") as folder:
            return _encode(command, frames, Path(folder), lambda: progress((count - 1) / count))
    except OSError as error:
        raise _failure(error.strerror or str(error)) from error


def _has_x264(program: str) -> bool:
    """A build without that encoder may refuse its options."""
    listed = subprocess.run(  # noqa: S603 - no shell, and fixed arguments
        [program, "-encoders"], stdin=subprocess.DEVNULL, capture_output=True, check=False, creationflags=_NO_CONSOLE
    )
    return b" libx264 " in listed.stdout


def _encode(command: list[str], frames: Iterator[bytes], folder: Path, waiting: Callable[[], None]) -> bytes:
    """Feed the frames to ffmpeg. The process has ended when this returns or raises."""
    target, log = folder / "film.mp4", folder / "errors.txt"
    with log.open("wb") as errors:
        process = subprocess.Popen(  # noqa: S603 - no shell, and the title is a single argument
            [*command, f"file:{target}"],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=errors,
            creationflags=_NO_CONSOLE,
        )
    assert process.stdin is not None
    try:
        try:
            process.stdin.writelines(frames)
            process.stdin.close()
        except OSError as error:
            if error.errno not in _CLOSED_PIPE:
                raise
        while process.poll() is None:
            waiting()
            with suppress(subprocess.TimeoutExpired):
                process.wait(_POLL_S)
    finally:
        process.kill()
        process.wait()
        with suppress(OSError):
            process.stdin.close()
    if process.returncode:
        lines = log.read_text(encoding="utf-8", errors="replace").strip().splitlines()
        raise _failure(lines[-1] if lines else str(process.returncode))
    return target.read_bytes()


def _failure(reason: str) -> ReportFailed:
    message = msg("ffmpeg could not encode the video ({reason}); export as HTML or GIF instead.", reason=reason)
    return ReportFailed("ffmpeg-failed", message)
