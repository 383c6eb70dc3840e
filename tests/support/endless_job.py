"""A job that ends only when it is cancelled. It has its own module, so that a worker process imports little."""

from designer.app.runtime.worker import report_interim_result, report_progress


def report_for_ever(*interim_results: object) -> None:
    for result in interim_results:
        report_interim_result(result)
    while True:
        report_progress(0.5)
