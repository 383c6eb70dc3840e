"""A film as HTML, GIF and MP4."""

import io
import json
import shutil
import subprocess
import sys
import tempfile
from itertools import pairwise
from pathlib import Path

import pytest
from PIL import Image, ImageChops, ImageSequence, ImageStat

from designer.base.errors import ReportFailed
from designer.drawing.graphics.ink import DARK, LIGHT, Role
from designer.film.film import Film
from designer.report.animation.export import animation
from designer.report.animation.gif import gif
from designer.report.animation.parts import Parts
from designer.report.animation.raster import Raster
from designer.report.animation.sampling import samples
from tests.support.exported_films import migration_film, whole_frame

needs_ffmpeg = pytest.mark.skipif(not shutil.which("ffmpeg"), reason="needs ffmpeg: apt-get install ffmpeg")
SMALL = (500, 400)


class Cancelled(Exception):
    pass


def cancel(share: float) -> None:
    if share > 0.1:
        raise Cancelled


@pytest.fixture(scope="module")
def film() -> Film:
    return migration_film(beats=3)


def small_gif(film: Film) -> bytes:
    return gif(film, LIGHT, progress=lambda _: None, limit=SMALL, per_second=2)


def test_samples_cover_the_film_and_end_every_beat_at_rest() -> None:
    film = migration_film()

    found = samples(film, 24, most=10)

    assert (found[0].start_s, found[-1].end_s) == (0, pytest.approx(film.length_s))
    assert all(before.end_s == pytest.approx(after.start_s) for before, after in pairwise(found))
    assert len(found) <= 10 + len(film.beats)
    last = {sample.cue.beat: sample.cue.progress for sample in found}
    assert last == pytest.approx(dict.fromkeys(range(len(film.beats)), 1.0), abs=1e-3)


@pytest.mark.every_case
def test_a_repeated_frame_is_stored_once(film: Film) -> None:
    parts = Parts(LIGHT)
    first = parts.frame(film.frame(film.step_cue(0)))
    parts.frame(film.frame(film.cue_at(film.length_s)))
    count = len(parts.table)

    assert parts.frame(migration_film().frame(film.step_cue(0))) == first
    assert len(parts.table) == count


@pytest.mark.every_case
def test_the_page_has_the_language_and_theme_and_escapes_its_title() -> None:
    page = animation(migration_film(language="cs", beats=1), "html", DARK, title="<b>$x").decode()

    assert '<html lang="cs">' in page
    assert ">Přehrát</button>" in page
    assert "--canvas:#181E26" in page
    assert "<title>&lt;b&gt;$x</title>" in page


@pytest.mark.every_case
def test_progress_rises_to_one(film: Film) -> None:
    shares: list[float] = []

    animation(film, "html", LIGHT, progress=shares.append)

    assert shares == sorted(shares)
    assert (shares[0], shares[-1]) == (0, 1)


@pytest.mark.every_case
@pytest.mark.parametrize("kind", ["html", "gif"])
def test_progress_can_cancel(film: Film, kind: str) -> None:
    with pytest.raises(Cancelled):
        animation(film, kind, LIGHT, progress=cancel)


@pytest.mark.release
def test_redrawing_only_what_changed_gives_the_whole_frame() -> None:
    film = migration_film()
    raster, cues = Raster(film, LIGHT, SMALL), [sample.cue for sample in samples(film, 2, most=100)]
    patched = Image.new("RGB", raster.size)

    for cue, patches in zip(cues, raster.patches(cues), strict=True):
        for patch in patches:
            patched.paste(*patch)
        whole = whole_frame(raster, cue)
        assert ImageChops.difference(patched, whole).convert("L").getextrema()[1] < 80, cue


@pytest.mark.every_case
def test_the_gif_loops_lasts_as_long_as_the_film_and_repeats_no_frame(film: Film) -> None:
    with Image.open(io.BytesIO(small_gif(film))) as image:
        loop = image.info["loop"]
        frames = [(frame.convert("RGB"), frame.info["duration"]) for frame in ImageSequence.Iterator(image)]

    assert loop == 0
    assert sum(duration for _, duration in frames) == pytest.approx(1000 * film.length_s, abs=10)
    assert all(before != after for (before, _), (after, _) in pairwise(frames))
    last = frames[-1][0]
    drawn = whole_frame(Raster(film, LIGHT, SMALL), film.cue_at(film.length_s - 1e-6))
    assert max(ImageStat.Stat(ImageChops.difference(last, drawn)).mean) < 2
    colours = {bytes(colour).hex().upper() for _, colour in last.getcolors()}
    assert {LIGHT[Role.CANVAS], LIGHT[Role.PANEL]} <= colours


@pytest.mark.every_case
def test_the_same_film_gives_the_same_bytes(film: Film) -> None:
    again = migration_film(beats=3)

    assert animation(film, "html", LIGHT) == animation(again, "html", LIGHT)
    assert small_gif(film) == small_gif(again)


def test_without_ffmpeg_mp4_is_refused_before_any_work(film: Film, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shutil, "which", lambda _: None)
    shares: list[float] = []

    with pytest.raises(ReportFailed, match="install ffmpeg"):
        animation(film, "mp4", LIGHT, progress=shares.append)

    assert shares == []


@pytest.mark.every_case
@pytest.mark.skipif(sys.platform == "win32", reason="the stand-in for ffmpeg is a shell script")
@pytest.mark.parametrize(
    ("script", "error", "text"),
    [("echo 'No encoder' >&2; exit 1", ReportFailed, "No encoder"), ("exec cat", Cancelled, None)],
)
def test_a_failed_or_cancelled_video_leaves_no_file_and_no_process(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, script: str, error: type[Exception], text: str | None
) -> None:
    program, started, popen = tmp_path / "ffmpeg", [], subprocess.Popen
    program.write_text(f"#!/bin/sh\n{script}\n", "utf-8")
    program.chmod(0o755)
    monkeypatch.setattr(shutil, "which", lambda _: str(program))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))

    def recorded(*arguments, **options):
        started.append(popen(*arguments, **options))
        return started[-1]

    monkeypatch.setattr(subprocess, "Popen", recorded)

    with pytest.raises(error, match=text):
        animation(migration_film(beats=1), "mp4", LIGHT, progress=cancel)

    assert [process.returncode is not None for process in started] == [True, True]  # the query and the encoder
    assert list(tmp_path.iterdir()) == [program]


@pytest.mark.slow
@needs_ffmpeg
def test_the_video_has_the_format_that_players_require(tmp_path: Path) -> None:
    film, path = migration_film(beats=1), tmp_path / "film.mp4"

    path.write_bytes(animation(film, "mp4", LIGHT, title="-2+1 ř", reproducible=True))

    probe = ["ffprobe", "-v", "error", "-of", "json", "-show_streams", "-show_format", path]
    found = json.loads(subprocess.run(probe, capture_output=True, check=True).stdout)
    (stream,) = found["streams"]
    assert (stream["pix_fmt"], stream["width"] % 2, stream["height"] % 2) == ("yuv420p", 0, 0)
    assert float(stream["duration"]) == pytest.approx(film.length_s, abs=0.1)
    assert found["format"]["tags"]["title"] == "-2+1 ř"
    assert animation(film, "mp4", LIGHT, title="-2+1 ř", reproducible=True) == path.read_bytes()
