"""What customers see, and what the comparison records, while version 2 is on trial."""

import hashlib
from contextlib import contextmanager
from itertools import count
from zlib import crc32

import pytest

URL = "http://orders:8001"
MODELS = "http://models:8002"
FEATURES = ("distance_km", "items", "hour", "weekday", "rain")
# Orders, and the minutes that version 1 and version 2 predict for them.
TOWN = [((9, 6, 17, 0, 0), (75, 41)), ((8, 2, 8, 1, 1), (59, 38))]
VILLAGE = [((18, 3, 12, 2, 0), (98, 61)), ((21, 6, 16, 1, 0), (106, 77))]
ORDERS = [("town", TOWN[0]), ("village", VILLAGE[0]), ("town", TOWN[1]), ("village", VILLAGE[1])]
WHERE = {"town": "in town", "village": "in a village"}
# How uvicorn and asyncio report an exception that nothing has caught.
UNHANDLED = ("Exception in ASGI application", "exception was never retrieved")
FAILURES = {
    "returned 500": ("http_abort", {"httpStatus": 500}),
    "returned 404": ("http_abort", {"httpStatus": 404}),
    "lost its connection": ("http_delay", {"fixedDelay": 2000}),
    "timed out": ("http_delay", {"fixedDelay": 2000}),
    "hung": ("http_delay", {"fixedDelay": 8000}),
}
BUCKET = (
    "Compute a bucket from the name alone, such as `crc32(order.customer.encode()) % 100`, "
    "and compare it with `rollout.percent`."
)
NO_HASH = "Python's `hash()` of a string differs from process to process on a real server. Use `crc32` or `hashlib`."
NEVER_SEEN = "Version 2 has never seen a village. If `order.area` is a village, use version 1, whatever the percentage."
HARMLESS = "A failing shadow must not fail the order. Call it in the background."


@pytest.mark.points(2)
@pytest.mark.hint(
    "Return the prediction of the version that `choose_version` picks. The other is only for the comparison."
)
def test_promise(lab):
    """While version 2 is only a shadow, customers see the predictions of version 1"""
    for area, known in ORDERS:
        expect_version(lab, 1, "c-1", area, known, "the rollout was at 0%")
    expect_no_stand_in(lab, "town", TOWN[0], "the rollout was at 0%")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Call the other version for every order, in the background, and pass its prediction to `comparison.note`, "
    "with the ID of that order and the number of that version."
)
def test_both_versions(lab, draw):
    """The comparison records what each version predicted for each order, and nothing else"""
    expect_compared(lab, "the rollout was at 0%", [(area, drawn_order(lab, draw)) for area, _ in ORDERS])
    lab.hint("The shadow is the version that the customer does *not* see. Behind version 2, the shadow is version 1.")
    for percent in (100, 50):
        set_rollout(lab, percent)
        expect_compared(lab, f"the rollout was at {percent}%")
    set_rollout(lab, 0)
    lab.hint(
        "The next order may arrive before the shadow has finished. Pass the order and its ID to the task as arguments."
    )
    with lab.fault("http_delay", fixedDelay=150, **link_to(2)):
        expect_compared(lab, "version 2 took 0.15 s")
        lab.hint("Every order needs a shadow, even when many arrive at once. Pass each order's own ID to its task.")
        expect_rush_compared(lab)
    lab.hint("Choose the version once for each order, and pass the shadow's number to the task as an argument.")
    expect_compared_during_rollout(lab)
    for what in FAILURES:
        lab.hint(HARMLESS)
        start = lab.now
        with failing(lab, 2, what):
            order_id = place(lab, "c-1", "town", TOWN[0]).json()["order_id"]
        lab.sleep(10)
        lab.hint("Do not retry the shadow. One missing prediction does no harm, but more load on a failing model does.")
        calls = calls_since(lab, start) - 1
        assert calls <= 1, f"version 2 {what}, and orders called it {calls} times for one order, expected once"
        lab.hint("If the shadow fails, record nothing for it. A default or a copy would distort the comparison.")
        found = errors_of(lab, [order_id])[order_id]
        # A patient shadow may still have received the real prediction.
        is_right = found.get("version 1") == 75 and found.get("version 2", 41) == 41
        assert is_right, f"version 2 {what}, and the comparison recorded {found}, expected only 75 from version 1"
    for percent, shadow, status in ((0, 2, 429), (100, 1, 503)):
        expect_outage_survived(lab, percent, shadow, status)


@pytest.mark.points(5)
@pytest.mark.hint(
    "Call the shadow with `background.add_task(...)`. FastAPI then runs it after the response has been sent."
)
def test_unnoticed(lab):
    """Customers never notice the shadow, whatever happens to it"""
    placed = [expect_version(lab, 1, "c-1", "town", TOWN[0], "both versions were working")]
    usual = placed[0].elapsed
    for percent, version in ((0, 1), (100, 2)):
        set_rollout(lab, percent)
        for what in FAILURES:
            when = f"the shadow, version {3 - version}, {what}"
            with failing(lab, 3 - version, what):
                # In the last round, ten shadow calls hang at the same time.
                for number in range(10 if (what, version) == ("hung", 2) else 2):
                    placed.append(expect_version(lab, version, f"c-{number}", "town", TOWN[number % 2], when))
                    took = placed[-1].elapsed
                    assert took < usual + 0.03, (
                        f"{when}, and an order took {took:.2f} s, expected the usual {usual:.2f} s"
                    )
    set_rollout(lab, 0)
    with failing(lab, 2, "hung"):
        placed.append(expect_version(lab, 1, "c-1", "village", VILLAGE[0], "the shadow, version 2, hung"))
        took = placed[-1].elapsed
        assert took < usual + 0.03, (
            f"the shadow hung, and an order in a village took {took:.2f} s, expected the usual {usual:.2f} s"
        )
    lab.hint(
        "Nothing handles a background task's exceptions for you. Catch `httpx2.HTTPError` in the task, which covers "
        "an error status, a timeout and a broken connection."
    )
    lost = next((line for line in lab.logs("orders").splitlines() if any(sign in line for sign in UNHANDLED)), None)
    assert lost is None, f'the shadow failed, and orders logged "{lost}", expected it to handle the exception'
    lab.hint("The shadow only predicts. Store each order once, and give it its ID before the first `await`.")
    placed += lab.burst(f"{URL}/orders", times=5, method="POST", json=order_of("c-1", "town", TOWN[0]))
    lab.sleep(1)
    ids = [response.json()["order_id"] for response in placed if response.ok]
    stored = lab.get(f"{URL}/orders").json()
    assert len(set(ids)) == len(placed), (
        f"{len(placed)} orders, five of them at once, were given {len(set(ids))} different IDs, expected one each"
    )
    assert sorted(stored) == sorted(ids), (
        f"{len(ids)} orders were placed, but GET /orders lists {len(stored)}, expected exactly those"
    )


@pytest.mark.points(5)
@pytest.mark.hint(BUCKET)
def test_same_version(lab, draw):
    """The right share of customers is served by version 2, and the routing is sticky"""
    customers = ["Łucja", *(f"c-{number}" for number in range(59))]
    first = versions_at(lab, 50, customers)
    old, new = [[customer for customer in customers if first[customer] == version] for version in (1, 2)]
    # The order of these differs from the first round, which exposes a service that takes turns.
    sample = new[:8] + old[:8]
    lab.hint(BUCKET)
    lab.arm("clock_jump", offset=40 * 86_400_000, to="orders")
    expect_unchanged(first, versions_at(lab, 50, sample, TOWN[1]), "for a different order, 40 days later")
    # In a lab, every process has the same `hash()`, including this one.
    lab.hint(NO_HASH)
    for bucket in (lambda name: hash(name) % 100, lambda name: abs(hash(name)) % 100):
        by_hash = [customer for customer in customers[1:] if bucket(customer) < 50]
        follows = by_hash in ([one for one in group if one != customers[0]] for group in (old, new))
        assert not follows, (
            "the version depends on `hash()`, expected a number that survives a restart of a real server"
        )
    # A test that could not run says nothing about the service.
    failed = lab.run_tests("orders", on="routing").failed
    message = failed.get("TestRouting::test_another_process", "")
    assert "relies on `hash()`" not in message, message
    expect_share(lab, 50, len(new), 18, 42)

    lab.hint(f"A customer's bucket must not depend on the percentage, or on the version that they had before. {BUCKET}")
    low, high = versions_at(lab, 20, new + old[:5]), versions_at(lab, 80, old + new[:5])
    expect_unchanged(first, {customer: low[customer] for customer in old[:5]}, "after the rollout was lowered to 20%")
    expect_unchanged(first, {customer: high[customer] for customer in new[:5]}, "after the rollout was raised to 80%")
    expect_share(lab, 20, sum(low[customer] == 2 for customer in new), 3, min(22, len(new) - 1))
    expect_share(lab, 80, len(new) + sum(high[customer] == 2 for customer in old), max(38, len(new) + 1), 57)

    lab.restart("orders")
    lab.wait_ready("orders")
    lab.hint(
        "A variable does not survive a restart, and other replicas cannot see it. "
        "Compute the version from the name alone."
    )
    expect_unchanged(first, versions_at(lab, 50, sample), "after orders had restarted")

    for name, hint in (
        ("test_another_process", "Anything that you add to the name must be a constant, the same in every process."),
        ("test_percentages", f"{BUCKET} Buckets run from 0 to 99, and only those below the percentage count."),
    ):
        lab.hint(hint)
        message = failed.get(f"TestRouting::{name}", "")
        assert "`choose_version` gave" not in message, message
    lab.hint(BUCKET)
    expect_strangers_split(lab, draw)


@pytest.mark.points(3)
def test_villages(lab, draw):
    """Villages stay on version 1, even when everybody in town is on version 2"""
    when = "the rollout was at 100%"
    set_rollout(lab, 100)
    for number in range(4):
        customer = draw.name()
        # The same customer orders for both areas, starting with each in turn.
        for area, known in (ORDERS * 2)[number : number + 2]:
            lab.hint(NEVER_SEEN if area == "village" else "At 100%, every order in town is served by version 2.")
            expect_version(lab, 2 if area == "town" else 1, customer, area, known, when)
    lab.hint(NEVER_SEEN)
    expect_version(lab, 1, "c-4", "village", TOWN[0], f"{when}, the village was only 9 km away")
    expect_no_stand_in(lab, "village", VILLAGE[0], when)
    percent = draw.integer(70, 99)
    set_rollout(lab, percent)
    for number in range(5):
        expect_version(lab, 1, draw.name(), "village", VILLAGE[number % 2], f"the rollout was at {percent}%")


@pytest.mark.points(3)
@pytest.mark.hint("Read `rollout.percent` for every order. Do not remember which version a customer had.")
def test_way_back(lab, draw):
    """One request rolls version 2 out to everybody in town, or back, from the next order on"""
    customers = [draw.name() for _ in range(4)]
    for percent, version in ((100, 2), (0, 1), (100, 2)):
        set_rollout(lab, percent)
        for customer in customers:
            expect_version(lab, version, customer, "town", TOWN[0], f"the rollout had just been set to {percent}%")
    lab.hint("Buckets run from 0 to 99. With `bucket < rollout.percent`, 0% means nobody and 100% means everybody.")
    for percent, version in ((100, 2), (0, 1)):
        set_rollout(lab, percent)
        for customer in customers_at_the_edges():
            expect_version(lab, version, customer, "town", TOWN[0], f"the rollout was at {percent}%")


def customers_at_the_edges():
    """Customers in the first and the last bucket, for the usual ways of hashing a name."""

    def digest(algorithm, size=None):
        return lambda name: int.from_bytes(hashlib.new(algorithm, name).digest()[:size])

    hashes = [crc32, digest("md5"), digest("sha1"), digest("sha256"), digest("sha256", 4), digest("sha256", 8)]
    edges = [(one, 100, bucket) for one in hashes for bucket in (0, 99)] + [(crc32, 101, 100)]
    return [
        next(f"c-{number}" for number in count() if one(f"c-{number}".encode()) % buckets == bucket)
        for one, buckets, bucket in edges
    ]


def drawn_order(lab, draw):
    """Returns the features of an order, and what the two versions predict for them, like an entry of TOWN."""
    row = (draw.integer(10, 200) / 10, draw.integer(1, 8), draw.integer(8, 20), draw.integer(0, 6), draw.integer(0, 1))
    responses = [lab.post(f"{MODELS}/versions/{version}/predict", json=list(row)) for version in (1, 2)]
    for response in responses:
        assert response.ok, f"asking models for a prediction got {response.summary}, expected 200. Undo your changes to it"
    return row, tuple(response.json()["minutes"] for response in responses)


def link_to(version):
    return {"path": f"/versions/{version}", "from_": "orders", "to": "models"}


@contextmanager
def failing(lab, version, what):
    """Makes this version's calls in the block fail, and waits until they have."""
    fault, parameters = FAILURES[what]
    with lab.fault(fault, **parameters, **link_to(version)):
        yield
        if what == "lost its connection":
            lab.sleep(0.1)
            with lab.fault("down", from_="orders", to="models"):
                lab.sleep(0.1)
        elif what == "timed out":
            # A delay is not enough: uvicorn would close the idle connection just before the caller's timeout.
            lab.sleep(0.1)
            with lab.fault("hang", to="models"):
                lab.sleep(12)
        lab.sleep(12)


def set_rollout(lab, percent):
    response = lab.put(f"{URL}/rollout", json={"percent": percent})
    assert response.status == 200, f"PUT /rollout with {percent}% got {response.summary}, expected 200"


def order_of(customer, area, known):
    return {"customer": customer, "area": area, **dict(zip(FEATURES, known[0], strict=True))}


def place(lab, customer, area, known, when=""):
    response = lab.post(f"{URL}/orders", json=order_of(customer, area, known))
    asked = f"{when}, and " * bool(when) + f"an order from {customer} {WHERE[area]}"
    assert response.status == 201, f"{asked} got {response.summary}, expected 201"
    return response


def errors_of(lab, order_ids):
    """Reports each delivery as 0 minutes, in a group of its own, so that its "errors" are the recorded predictions."""
    for order_id in order_ids:
        lab.put(f"{URL}/orders/{order_id}/delivery", json={"area": order_id, "minutes": 0})
    response = lab.get(f"{URL}/errors?by_area=true")
    assert response.ok, f"GET /errors?by_area=true got {response.summary}, expected 200"
    groups = response.json()
    return {one: {key: value for key, value in groups.get(one, {}).items() if key != "orders"} for one in order_ids}


def expect_compared(lab, when, orders=ORDERS):
    """Places four orders in quick succession, and expects the comparison to know both predictions for each."""
    start = lab.now
    ids = [place(lab, f"c-{number}", *order, when).json()["order_id"] for number, order in enumerate(orders)]
    lab.sleep(3)
    recorded = errors_of(lab, ids)
    for order_id, (area, (_, minutes)) in zip(ids, orders, strict=True):
        expected = {"version 1": minutes[0], "version 2": minutes[1]}
        assert recorded[order_id] == expected, (
            f"{when}, and for {order_id} {WHERE[area]} the comparison recorded {recorded[order_id]}, "
            f"expected {expected}"
        )
    calls = calls_since(lab, start)
    if calls > 8:
        lab.hint("Each version predicts each order once. The background task calls only the other version.")
    assert calls <= 8, f"{when}, and four orders led to {calls} predictions, expected 8"


def calls_since(lab, start):
    """Counts the calls from orders to models, including those that never arrived."""
    return len(
        {
            event.exchange
            for kind in ("http.request", "http.failed")
            for event in lab.events(kind, from_="orders", to="models", since=start)
        }
    )


def expect_rush_compared(lab):
    responses = lab.burst(f"{URL}/orders", times=15, method="POST", json=order_of("c-1", "town", TOWN[0]))
    for response in responses:
        assert response.status == 201, f"one of 15 orders placed at once got {response.summary}, expected 201"
    lab.sleep(10)
    expected = {"version 1": 75, "version 2": 41}
    for order_id, found in errors_of(lab, [response.json()["order_id"] for response in responses]).items():
        assert found == expected, (
            f"15 orders were placed at once, and for {order_id} the comparison recorded {found}, expected {expected}"
        )


def expect_outage_survived(lab, percent, shadow, status):
    """The shadow fails for five orders in a row, and then works again."""
    set_rollout(lab, percent)
    start, when = lab.now, f"the shadow, version {shadow}, returned {status} for five orders"
    lab.hint(HARMLESS)
    with lab.fault("http_abort", httpStatus=status, **link_to(shadow)):
        ids = [place(lab, "c-1", "town", TOWN[0], when).json()["order_id"] for _ in range(5)]
        lab.sleep(1)
    lab.hint("Do not retry the shadow, whichever version it is and whatever status it returns.")
    calls = calls_since(lab, start)
    assert calls <= 10, f"{when}, and orders called models {calls} times, expected 10"
    lab.hint("A failure must not switch the shadow off for later orders.")
    expect_compared(lab, f"{when} and then recovered")
    lab.hint("If the shadow fails, record nothing for it. A default or a copy would distort the comparison.")
    found, expected = errors_of(lab, ids[:1])[ids[0]], {f"version {3 - shadow}": TOWN[0][1][2 - shadow]}
    assert found == expected, f"{when}, and for the first the comparison recorded {found}, expected {expected}"


def expect_compared_during_rollout(lab):
    """The rollout goes from 0% to 100% while an order is waiting for version 1."""
    with lab.fault("http_delay", fixedDelay=200, **link_to(1)):
        lab.post(f"{URL}/orders", json=order_of("c-1", "town", TOWN[0]), timeout=0.1)
        set_rollout(lab, 100)
        lab.sleep(3)
    set_rollout(lab, 0)
    order_id = list(lab.get(f"{URL}/orders").json())[-1]
    found, expected = errors_of(lab, [order_id])[order_id], {"version 1": 75, "version 2": 41}
    assert found == expected, (
        f"the rollout changed while {order_id} was being placed, and the comparison recorded {found}, "
        f"expected {expected}"
    )


def expect_no_stand_in(lab, area, known, when):
    """An order for version 1 may fail with it, but version 2 must not take its place."""
    for what in ("returned 500", "returned 404", "hung"):
        with failing(lab, 1, what):
            response = lab.post(f"{URL}/orders", json=order_of("c-1", area, known))
        stood_in = response.ok and response.json().get("minutes") == known[1][1]
        if stood_in:
            lab.hint("Version 2 is not a fallback for version 1. It must not reach customers outside the rollout.")
        assert not stood_in, (
            f"{when}, version 1 {what}, and c-1 {WHERE[area]} was promised {known[1][1]} minutes by version 2, "
            "expected the shadow to stay hidden"
        )


def versions_at(lab, percent, customers, known=TOWN[0]):
    """Sets the rollout, and finds out which version serves each of these customers in town."""
    set_rollout(lab, percent)
    found = {}
    for customer in customers:
        minutes = place(lab, customer, "town", known).json().get("minutes")
        assert minutes in known[1], (
            f"{customer} was promised {minutes} minutes, expected {known[1][0]} or {known[1][1]}"
        )
        found[customer] = known[1].index(minutes) + 1
    return found


def expect_strangers_split(lab, draw):
    """Drawn names say too little about the exact share, but a fair hash puts all 25 on one side once in 16 million."""
    first = versions_at(lab, 50, [draw.name() for _ in range(25)])
    old, new = [[customer for customer in first if first[customer] == version] for version in (1, 2)]
    assert old and new, f"at 50%, version 2 served {len(new)} of 25 new customers, expected about half"
    for percent, customers in ((draw.integer(51, 99), new[:3]), (draw.integer(1, 49), old[:3])):
        expect_unchanged(first, versions_at(lab, percent, customers), f"after the rollout was set to {percent}%")


def expect_unchanged(before, after, when):
    for customer, version in after.items():
        assert version == before[customer], (
            f"at 50%, {customer} was served by version {before[customer]}, but by version {version} {when}, "
            "expected the same version"
        )


def expect_share(lab, percent, served, least, most):
    if not least <= served <= most:
        lab.hint(f"`rollout.percent` says how many customers in 100 are served by version 2. {BUCKET}")
    assert least <= served <= most, (
        f"at {percent}%, version 2 served {served} of 60 customers, expected about {percent * 60 // 100}"
    )


def expect_version(lab, version, customer, area, known, when):
    """The customer is promised what this version predicts."""
    response = place(lab, customer, area, known, when)
    found, minutes = response.json().get("minutes"), known[1][version - 1]
    assert found == minutes, (
        f"{when}, and {customer} {WHERE[area]} was promised {found} minutes, expected {minutes} from version {version}"
    )
    return response
