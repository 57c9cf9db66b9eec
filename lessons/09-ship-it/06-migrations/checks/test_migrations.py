"""What customers notice while the column `name` becomes `customer`."""

import json

import pytest

ORDERS = "http://orders:8001/orders"
REPORTS = "http://reports:8002"
LONGEST_WAIT = 2

EXPAND = (
    "Revision 0002 must suit v1: keep `name`, and add `customer` as a nullable column. Each Job upgrades to its own "
    "revision, never to `head`."
)
BRIDGE = "In v2, write both columns, and read whichever column has a value. Add `customer` to the model, too."
BACKFILL = (
    "Version 3 reads only `customer`. Revision 0003 must copy `name` into every row that lacks it, once v1 is gone, "
    "and v2 must write both columns."
)
RELAX = "Version 3 does not write `name`, so revision 0002 must make that column nullable."
CONTRACT = "Only revision 0004 drops `name`, and it makes `customer` NOT NULL. Each Job upgrades to its own revision."
JOB = (
    "Each file in k8s/jobs needs a Job with a name of its own, which runs `alembic upgrade` with its own revision in "
    "quotes. If Alembic fails, its output says why."
)
UNCHANGED = (
    "The Job completed, but the table is unchanged. Revision 0002 must add `customer`. If it does, look at env.py: SQL "
    "that runs before `context.configure` opens a transaction that Alembic never commits."
)
SAME_BODY = "Callers must see no difference: `id`, `customer` and `item`, with the customer from whichever column has a value."
LOCK = "Queries queued behind the migration. Set a `lock_timeout` of 1 s in env.py, so that it covers every revision."
RETRY = "An attempt that cannot get its lock fails. Give every Job a `backoffLimit` that outlasts a report, such as 4."
GAVE_UP = "A `LockNotAvailable` in the log of a Job that then completed is intended, and is not the cause."


@pytest.mark.points(3)
@pytest.mark.hint(EXPAND)
def test_expand(lab):
    """The first Job adds the new column, and v1 does not notice"""
    Release(lab).expand()


@pytest.mark.points(4)
@pytest.mark.hint(BRIDGE)
def test_both_versions(lab, draw):
    """Version 2 fills the new column, and gets along with version 1"""
    release = Release(lab, draw)
    release.expand()
    release.roll_out("v2", BRIDGE)
    release.expect_new_column_filled("after v2 had accepted it", [max(release.orders)])
    release.roll_back("v1", "Version 1 reads only `name`, so v2 must write both columns.")


# Ends a step. It earns no points, because test_release covers it.
@pytest.mark.points(0)
@pytest.mark.hint(BACKFILL)
def test_backfill(lab):
    """The second Job fills the new column in the older rows"""
    release = Release(lab)
    release.expand()
    release.roll_out("v2", BRIDGE)
    release.backfill()
    lab.hint(BACKFILL)
    release.expect_new_column_filled("after Job 0003", release.orders)


@pytest.mark.points(5)
@pytest.mark.hint(BACKFILL)
def test_release(lab, draw):
    """The whole release loses nothing, even if v3 is rolled back on the way"""
    release = Release(lab, draw)
    release.expand()
    release.roll_out("v2", BRIDGE)
    release.backfill()
    release.roll_out("v3", RELAX, reading=BACKFILL)
    release.roll_back("v2", "Version 3 writes only `customer`, so v2 must read whichever column has a value.")
    release.roll_out("v3", RELAX, reading=BACKFILL)
    release.contract()


@pytest.mark.points(3)
@pytest.mark.hint(LOCK)
def test_during_a_report(lab):
    """A report delays the Jobs, but not the customers"""
    release = Release(lab, with_reports=True)
    release.expand()
    release.roll_out("v2", BRIDGE)
    release.backfill()
    release.roll_out("v3", RELAX, reading=BACKFILL)
    release.contract()


class Release:
    """Takes the steps of the release while customers order, and reads every order back after each step."""

    def __init__(self, lab, draw=None, with_reports=False):
        self.lab = lab
        self.draw = draw
        self.with_reports = with_reports
        self.steps = 0
        self.has_retried = False
        self.orders = {1: {"id": 1, "customer": "Mia", "item": "teapot"}, 2: {"id": 2, "customer": "Omar", "item": "cup"}}
        lab.hint("Leave `orders:v1`, its two replicas and the database as they were. The checks start the Jobs themselves.")
        spec = lab.kubectl("get deployment orders -o json").json()["spec"]
        image = spec["template"]["spec"]["containers"][0]["image"]
        assert image == "orders:v1", f"the cluster started with {image}, expected orders:v1"
        self.expect_columns("before the release", "id", "name", "item")

    def hint(self, text):
        """A Job that began during a report leaves tracebacks behind, which would distract from a later failure."""
        self.lab.hint(f"{text} {GAVE_UP}" if self.has_retried else text)

    def expand(self):
        self.migrate("0002", EXPAND)
        self.hint(UNCHANGED if set(self.columns()) == {"id", "name", "item"} else EXPAND)
        self.expect_columns("after Job 0002", "id", "name", "item", "customer")

    def backfill(self):
        self.migrate("0003", "Revision 0003 only fills `customer`: v2 needs both columns. " + JOB)
        self.hint("Revision 0003 only fills `customer`: v2 needs both columns. Each Job upgrades to its own revision.")
        self.expect_columns("after Job 0003", "id", "name", "item", "customer")

    def contract(self):
        self.migrate("0004", CONTRACT)
        self.hint(CONTRACT)
        columns = self.expect_columns("after Job 0004", "id", "item", "customer")
        assert columns["customer"] == "NOT NULL", "after Job 0004, `customer` was nullable, expected NOT NULL"

    def migrate(self, revision, hint):
        step = f"Job {revision}"
        if self.with_reports:
            self.start_report()
            step += ", which began during a report"
        self.take(f"apply -f k8s/jobs/{revision}.yaml", step, hint, hint, RETRY if self.with_reports else JOB)

    def roll_out(self, version, hint, reading=None):
        command = f"set image deployment/orders orders=orders:{version}"
        self.take(command, f"the rollout of {version}", hint, reading or hint, "Look for an error in the new pod's log.")

    def roll_back(self, version, hint):
        self.take("rollout undo deployment/orders", f"the rollback to {version}", hint, hint, hint)

    def start_report(self):
        self.lab.hint("Undo your changes to reports.")
        started = self.lab.post(f"{REPORTS}/reports")
        assert started.status == 202, f"POST /reports got {started.summary}, expected 202"
        self.lab.sleep(0.5)

    def take(self, command, step, writing, reading, finishing):
        lab = self.lab
        self.steps += 1
        order = {"customer": f"Customer {self.steps}", "item": "kettle"}
        if self.draw:
            order = {"customer": f"{self.draw.name()} O'{self.draw.name()}", "item": self.draw.word()}
        self.hint(JOB if command.startswith("apply") else finishing)
        run = lab.deploy(command, load=ORDERS, method="POST", json=order, every=0.75, within=120, after=1.5)
        for response in run.responses:
            self.hint(LOCK if response.elapsed > LONGEST_WAIT else writing)
            assert response.elapsed <= LONGEST_WAIT, (
                f"during {step}, POST /orders took {response.elapsed:.1f} s, expected at most {LONGEST_WAIT} s"
            )
            assert response.status == 201, f"during {step}, POST /orders got {response.summary}, expected 201"
            expected = {"id": response.json().get("id"), **order}
            self.hint(SAME_BODY)
            assert response.json() == expected, f"during {step}, the body was {response.text}, expected {json.dumps(expected)}"
            self.orders[expected["id"]] = expected
        self.hint(finishing)
        assert run.settled, f"{step} did not finish within 120 s: {run.problem}"
        self.has_retried = self.with_reports
        self.hint(reading)
        self.expect_orders(f"after {step}")

    def expect_orders(self, when):
        response = self.lab.get(ORDERS)
        assert response.status == 200, f"{when}, GET /orders got {response.summary}, expected 200"
        listed = {order.get("id"): order for order in response.json()}
        for number, expected in self.orders.items():
            assert listed.get(number) == expected, (
                f"{when}, GET /orders showed order {number} as {json.dumps(listed.get(number))}, expected {json.dumps(expected)}"
            )

    def expect_new_column_filled(self, when, numbers):
        response = self.lab.get(f"{REPORTS}/rows")
        assert response.ok, f"GET /rows got {response.summary}, expected 200. Undo your changes to reports"
        customers = {row["id"]: row["customer"] for row in response.json()}
        for number in numbers:
            stored, expected = customers.get(number), self.orders[number]["customer"]
            assert stored == expected, (
                f"{when}, the column `customer` of order {number} was "
                f"{'NULL' if stored is None else json.dumps(stored)}, expected {json.dumps(expected)}"
            )

    def columns(self):
        response = self.lab.get(f"{REPORTS}/columns")
        assert response.ok, f"GET /columns got {response.summary}, expected 200. Undo your changes to reports"
        return response.json()

    def expect_columns(self, when, *names):
        columns = self.columns()
        assert set(columns) == set(names), f"{when}, the columns were {', '.join(columns)}, expected {', '.join(names)}"
        return columns
