"""What a caller sees of a job, and how often the worker renders its report."""

import pytest

SHOP = "http://orders:8001"
REPORTS = f"{SHOP}/reports"

DELAY = "Send the task with `build_report.delay(job.id)`, and return the job with the status code 202."
STATES = "Change `job.status` and call `jobs.save(job)`, both before the work and after it."


@pytest.mark.points(3)
def test_accepted(lab, draw):
    """A job is accepted at once, and done even if it has to wait for the worker"""
    lab.hint(DELAY)
    with lab.fault("hang", to="worker"):
        customers = [draw.word(), draw.word()]
        urls = [submit(lab, customer) for customer in customers]
        lab.sleep(6)
        for url in urls:
            expect_status(lab, url, "queued", "the worker was not taking jobs")
    for url, customer in zip(urls, customers):
        expect_report(lab, url, customer, "the worker was back")

    lab.hint("Send the task before you respond, and let its exception pass. A 202 promises that the broker has it.")
    with lab.fault("down", from_="orders", to="rabbitmq"):
        response = lab.post(REPORTS, json={"customer": draw.word()})
    assert response.status == 503, f"the broker was down, and POST /reports got {response.summary}, expected 503"


@pytest.mark.points(3)
def test_status(lab, draw):
    """The status resource follows the job, to success or failure"""
    customer = draw.word()
    broken, sound = submit(lab, "archive"), submit(lab, customer)
    expect_advice(lab, expect_status(lab, sound, "queued", "another job was ahead of it"), True)
    lab.hint(STATES)
    wait_for_render(lab, customer)
    expect_advice(lab, expect_status(lab, sound, "running", "the worker was rendering the report"), True)

    lab.hint("Catch `Exception` around `render`, and save the job as failed.")
    failed = expect_status(lab, broken, "failed", "`render` had raised an OSError")
    expect_advice(lab, failed, False)
    lab.hint("Log the exception with `logger.exception`, and keep it out of the job.")
    assert "/mnt/archive" not in failed.text, f"the failed job was {failed.text}, expected no exception in it"
    assert "/mnt/archive" in lab.logs("worker"), "the worker's log does not say why the job failed, expected the error"
    lab.hint(STATES)
    expect_advice(lab, expect_report(lab, sound, customer, "nothing had failed"), False)

    lab.hint("Return a 404 if there is no such job.")
    unknown = draw.integer(100, 999)
    response = lab.get(f"{REPORTS}/{unknown}")
    assert response.status == 404, f"GET /reports/{unknown} got {response.summary}, expected 404"


@pytest.mark.points(4)
def test_killed_worker(lab, draw):
    """A killed worker loses no job, and repeats none that it had finished"""
    customer = draw.word()
    url = submit(lab, customer)
    wait_for_render(lab, customer)
    lab.sleep(draw.integer(1, 3))
    lab.crash("worker")
    lab.restart("worker")
    lab.hint("Set `acks_late=True`. A job that comes back is still marked as running, so skip only finished ones.")
    expect_report(lab, url, customer, "the worker had been killed halfway, and restarted")

    lab.hint("A message can arrive twice. Return at once if `job.is_finished`.")
    with lab.fault("redelivery", to="rabbitmq", queue="celery", percentage=100):
        customer = draw.word()
        url = submit(lab, customer)
        submit(lab, "archive")
        expect_report(lab, url, customer, "the broker was repeating messages")
        lab.sleep(8)
    for name in (customer, "archive"):
        count = renders(lab, name)
        assert count == 1, f"its message came again, and the report for {name} was rendered {count} times, expected 1"


@pytest.mark.points(3)
def test_fatal_job(lab, draw):
    """A job that kills its process gets three attempts, and then fails"""
    customer = draw.word()
    fatal, sound = submit(lab, "wholesale"), submit(lab, customer)
    lab.wait(lambda: renders(lab, "wholesale") > 3 or status_of(lab, fatal) == "failed", within=35, every=1)
    count = renders(lab, "wholesale")
    if count == 1:
        lab.hint("The worker acknowledges a task whose process has died, unless you set `reject_on_worker_lost=True`.")
    else:
        lab.hint(
            "Count the attempt and save the job before the work begins. Give up once three have been made.",
            when=count > 0,
        )
    assert count == 3, f"the report for wholesale kills its process, and was attempted {count} times, expected 3"
    lab.hint("When you give up, save the job as failed, so that its caller stops waiting.")
    expect_status(lab, fatal, "failed", "three attempts had failed")
    lab.hint("A job that has failed must not hold up the next one. Return normally once you have given up.")
    expect_report(lab, sound, customer, "the job ahead of it had failed")


@pytest.mark.points(2)
def test_schedule(lab):
    """Every minute, beat starts a new report for the shop"""
    lab.hint(
        "Add the service `beat`. Schedule a task by its name, such as `tasks.shop_report`, and create the job inside "
        "that task."
    )
    lab.sleep(10)
    since, before = lab.now, len(lab.get(REPORTS).json())
    lab.sleep(120)
    sent = lab.events("bus.produce", from_="beat", since=since)
    found = [job for job in lab.get(REPORTS).json() if job["customer"] == "shop" and job["id"] > before]
    assert len(found) == 2, f"in two minutes, the number of new jobs for shop was {len(found)}, expected 2"
    lab.hint("After creating the job, send `build_report` for it.")
    for job in found:
        expect_report(lab, f"{REPORTS}/{job['id']}", "shop", "the schedule had created the job")
    lab.hint("Let a service named `beat` keep the time. A timer in orders or in the worker would run once in every replica.")
    assert len(sent) == 2, f"in two minutes, beat sent {len(sent)} messages, expected 2"


def submit(lab, customer):
    response = lab.post(REPORTS, json={"customer": customer})
    location = response.headers.get("location", "")
    if response.status != 202 or response.elapsed > 0.5 or not location:
        lab.hint(DELAY)
    assert response.status == 202 and response.elapsed <= 0.5, (
        f"POST /reports got {response.summary} after {response.elapsed:.1f} s, expected 202 within 0.5 s"
    )
    assert location, "the 202 had no Location header, expected the address of the job"
    assert response.json().get("customer") == customer, f"the 202 had the body {response.text}, expected the job"
    return SHOP + location if location.startswith("/") else location


def renders(lab, customer):
    return lab.logs("worker").count(f"rendering the report for {customer}\n")


def wait_for_render(lab, customer):
    started = lab.wait(lambda: renders(lab, customer), within=15, every=0.5)
    assert started, f"after 15 s, the worker had not begun the report for {customer}, expected it to"


def status_of(lab, url):
    response = lab.get(url)
    assert response.status == 200, f"GET {url.removeprefix(SHOP)} got {response.summary}, expected 200"
    return response.json()["status"]


def expect_status(lab, url, status, story):
    response = lab.get(url)
    assert response.status == 200 and response.json()["status"] == status, (
        f"{story}, and GET {url.removeprefix(SHOP)} got {response.summary}, expected 200 with the status {status}"
    )
    return response


def expect_report(lab, url, customer, story):
    lab.wait(lambda: status_of(lab, url) == "done", within=20, every=1)
    response = expect_status(lab, url, "done", story)
    expected = f"All the orders of {customer}"
    assert response.json()["report"] == expected, f'the job was {response.text}, expected the report "{expected}"'
    return response


def expect_advice(lab, response, wanted):
    lab.hint("Set `Retry-After` to a number of seconds, unless `job.is_finished`.")
    wait = response.headers.get("retry-after")
    assert (wait or "").isdigit() if wanted else wait is None, (
        f"a job that is {response.json()['status']} had {f'the Retry-After {wait}' if wait else 'no Retry-After'}, "
        f"expected {'a number of seconds' if wanted else 'none'}"
    )
