"""What must hold in every check, and the traffic that tries to break it."""

import re
from collections import Counter

import pytest
from test_push import ODD_TEXT, ORDERS, PHONE, TRACKING, chat, described, follow, join, new_order, screen
from test_push import history as updates_of

# These checks must pass before the streams are finished.
EARLY = ["test_stream", "test_resume", "test_hub", "test_live", "test_no_gap"]
TEXTS = [" ", " Hello ", "0", "é" * 200, "🫖" * 200, ODD_TEXT, "x" * 200 + " ", None, ["Hello"], True]


@pytest.mark.promise
@pytest.mark.hint(
    "Choose the 404 and the 204 in the dependency. Both there and in the stream, catch `httpx2.HTTPError` and `return`."
)
def chooses_the_status(history):
    """A delivered order's stream has exactly the missed events, and ends at once if orders is failing"""
    for request in history.requests("GET /orders/o-2/events"):
        last = int(request.request_headers.get("last-event-id", "0"))
        seen = f"{request} after event {last} got {described(request)}"
        if any(fault.to == "orders" and fault.end > request.sent + 1e-6 for fault in request.faults()):
            is_over = request.status == 200 or (request.status == 204 and last == 4)
            assert is_over, f"orders was failing, and {seen}, expected a 200 whose stream ends"
        elif last == 4:
            assert request.status == 204, f"{seen}, expected 204"
        else:
            numbers, expected = re.findall(r'"number": ?(\d+)', request.text), list("1234"[last:])
            assert request.status == 200 and numbers == expected, f"{seen}, expected updates {', '.join(expected)}"


@pytest.mark.promise(except_in=[*EARLY, "test_clean_up"])
@pytest.mark.hint("The stream calls `history` too. Catch `httpx2.HTTPError` there as well, and `return`.")
def handles_failures_of_orders(history):
    """No failure of orders goes unhandled"""
    crashes = history.logs("tracking").partition("Exception in ASGI application")[2]
    error = re.search(r"httpx2\.\w+(Error|Timeout)", crashes)
    assert not error, f"a request to tracking ended in an unhandled {error[0]}, expected its stream to end normally"


@pytest.mark.promise(within=20, except_in=EARLY)
@pytest.mark.hint("Let each stream keep its own highest number, and skip only the updates that are not above it.")
def every_phone_catches_up(history, lab):
    """Every phone gets each of its order's updates once, and in order"""
    for name, order in followers(history).items():
        got, expected = screen(lab, name)["received"], updates_of(lab, order)
        assert got == expected, f"the phone of {name} followed {order} and received {got}, expected {expected}"


@pytest.mark.promise(within=1, except_in=["test_chat"])
@pytest.mark.hint("Pass on any `text` of 1 to 200 characters unchanged. Otherwise, close only the sender's connection.")
def chats_carry_valid_messages(history, lab):
    """Everybody in a chat receives exactly its valid messages"""
    for name, expected in chats(history)[1].items():
        got = chat(lab, name)
        assert got == expected, f"the chat on the phone of {name} showed {got}, expected {expected}"


@pytest.mark.promise(within=20, except_in=[*EARLY, "test_clean_up", "test_statuses", "test_chat"])
@pytest.mark.hint("However a connection ends, remove its queue in `finally`, and the order's entry with the last one.")
def counts_open_connections(history, lab):
    """GET /subscribers counts exactly the open connections"""
    connected = {"streams": followers(history), "chats": chats(history)[0]}
    expected = {kind: dict(Counter(orders.values())) for kind, orders in connected.items()}
    got = lab.get(f"{TRACKING}/subscribers").json()
    assert expected.items() <= got.items(), f"GET /subscribers returned {got}, expected {expected}"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(begin_after_an_outage)
    for route in (open_the_app, advance, write, resume):
        traffic.route(route)
    # The 200 characters of a message are no such limit.
    if limit := traffic.find_limit("tracking", above=4, most=150):
        traffic.trouble(f"{limit + 1} updates overtook a slow history", lambda lab: build_a_backlog(lab, limit + 1))
    traffic.run(rounds=3, vary=False)


def begin_after_an_outage(lab):
    """Returns a second order to follow."""
    with lab.fault("http_abort", httpStatus=503, from_="tracking", to="orders"):
        lab.get(f"{TRACKING}/orders/o-2/events", timeout=3)
    return new_order(lab)


def build_a_backlog(lab, count):
    """Ada's updates wait in her queue, and Tom finds them all in the history."""
    order = new_order(lab)
    with lab.fault("latency", latency=1000, direction="downstream", from_="tracking", to="orders"):
        follow(lab, "Ada", order, wait=0.05)
        deadline = lab.now + 4
        while lab.now < deadline and order not in lab.get(f"{TRACKING}/subscribers").text:
            lab.sleep(0.25)
        lab.burst(f"{ORDERS}/{order}/updates", times=count, method="POST", json={"status": "delayed"})
        lab.sleep(2)
    follow(lab, "Tom", order)
    yield


def open_the_app(turn):
    """a request to follow an order"""
    follow(turn.lab, turn.choice(["Mia", "Ben", "Leo"]), turn.choice(["o-1", turn.given]), wait=0.05)


def advance(turn):
    status = turn.choice(["delayed", "delayed", "not delivered", "delivered to the depot", ODD_TEXT])
    return "POST", f"{ORDERS}/{turn.choice(['o-1', turn.given])}/updates", {"status": status}


def write(turn):
    """a chat message"""
    name = f"guest-{turn.number}"
    if name not in chats(turn.history)[1]:
        join(turn.lab, name, turn.choice(["o-1", turn.given]))
    for text in turn.sample(TEXTS, 2):
        turn.lab.post(f"{PHONE}/chatters/{name}", json={"text": text})
        turn.lab.sleep(0.5)


def resume(turn):
    return "GET", f"{TRACKING}/orders/o-2/events", None, {"Last-Event-ID": str(turn.integer(0, 4))}


def followers(history):
    """Returns the order that each open app is following."""
    latest = {one.segments[1]: one.query.get("order") for one in history.requests("PUT|DELETE /followers/{name}")}
    return {name: order for name, order in latest.items() if order}


def chats(history):
    """Returns the order of everyone who should still be in a chat, and what each phone should show."""
    present, screens = {}, {}
    for request in history.requests("PUT|POST /chatters/{name}"):
        name = request.segments[1]
        if request.method == "PUT":
            present[name], screens[name] = request.query["order"], {"close_code": None, "received": []}
        elif name not in present:
            continue
        elif isinstance(text := request.request_json["text"], str) and 1 <= len(text) <= 200:
            for reader in (other for other in present if present[other] == present[name]):
                screens[reader]["received"].append({"name": name, "text": text})
        else:
            del present[name]
            screens[name]["close_code"] = 1008
    return present, screens
