"""What must hold in every check, and the traffic that tries to break it."""

from collections import Counter

import pytest
from test_jobs import DELAY, REPORTS, STATES, renders, status_of, submit

UNFINISHED = ("queued", "running")
FAILING = ("archive", "wholesale", "unlucky")


@pytest.mark.promise
@pytest.mark.hint(DELAY)
def accepts_at_once(history):
    """While the broker is reachable, a request gets its job, a 202 and a Location within 0.5 s"""
    for post in history.requests("POST /reports"):
        if all(fault.to != "rabbitmq" for fault in post.faults()):
            assert post.status == 202 and post.elapsed <= 0.5, (
                f"{post} got {post.summary} after {post.elapsed:.1f} s, expected 202 within 0.5 s"
            )
            location, expected = post.headers.get("location", ""), f"/reports/{post.json()['id']}"
            assert location.endswith(expected), f"{post} had the Location `{location}`, expected {expected}"


@pytest.mark.promise(except_in=["test_accepted"])
@pytest.mark.hint("Set `Retry-After` unless `job.is_finished`, and leave a finished job alone.")
def status_follows_the_table(history):
    """Only an unfinished job has Retry-After, and a finished job never changes"""
    finished = {}
    for get in (one for one in history.requests("GET /reports/{id}") if one.ok):
        job, wait = get.json(), get.headers.get("retry-after")
        before = finished.get(get.path, job)
        assert job == before, f"a finished job became {job}, expected {before}"
        if job["status"] in UNFINISHED:
            assert (wait or "").isdigit(), f"a {job['status']} job had the Retry-After {wait}, expected a number"
        else:
            assert wait is None, f"a job that is {job['status']} had the Retry-After {wait}, expected none"
            finished[get.path] = job


@pytest.mark.promise(within=60)
@pytest.mark.hint(f"{STATES} Catch `Exception` around `render`, and save the job as failed.")
def every_job_ends(history, lab):
    """Every accepted job ends as done, with its report, or as failed if it could not be rendered"""
    for job in reversed(accepted(history)):
        found = lab.get(f"{REPORTS}/{job['id']}").json()
        if job["customer"] in FAILING:
            expected = {"status": "failed"}
        else:
            expected = {"status": "done", "report": f"All the orders of {job['customer']}"}
        assert expected.items() <= found.items(), f"in the end, the job was {found}, expected {expected} in it"


@pytest.mark.promise(within=0, except_in=["test_fatal_job"])
@pytest.mark.hint("Send one task for each job, and call `render` once in it.")
def renders_once(history, lab):
    """While the worker and the broker are healthy, each job is rendered once"""
    if any(fault.type != "call_error" for fault in history.faults):
        return
    for customer, expected in Counter(job["customer"] for job in accepted(history)).items():
        count = renders(lab, customer)
        assert customer == "unlucky" or count == expected, (
            f"the report for {customer} was rendered {count} times, expected {expected}, once for each job"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    # Starting a worker is costly, so the fault shares a world with the other traffic.
    traffic.setup(fail_unexpectedly)
    traffic.route(lambda turn: ("POST", REPORTS, {"customer": "Zoë_7" if turn.number % 2 else "archive"}))
    traffic.run(rounds=0, vary=False)


def fail_unexpectedly(lab):
    with lab.fault("call_error", to="worker", calls=["reports.render"], error="ValueError"):
        url = submit(lab, "unlucky")
        lab.wait(lambda: status_of(lab, url) not in UNFINISHED, within=20, every=1)


def accepted(history):
    return [post.json() for post in history.requests("POST /reports") if post.status == 202]
