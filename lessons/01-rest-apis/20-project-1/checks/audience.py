"""What staff and customers do, and how the checks find the learner's services. All milestones share it.

Only the public address and the given services are known by name. Everything here also works in a downloaded project.
"""

import base64
import hmac
import json
import re

API = "http://api:8000"
KEY = "dev-key-5f3a9c1e7b2d4f6081a3c5e7f9b1d"
GIVEN = {"client", "payments", "mail", "kafka", "tracing"}
CARD = "tok_visa"
PRICE = 2500
# Seconds that the services get to work again after a restart.
RECOVERY = 30

START = "Start with `PUT /concerts/{id}` and `POST /orders`, as contract/openapi.yaml describes them."
RESTART = (
    "After a crash, each service has to start again and reconnect by itself. Its log says what went wrong. "
    "A database needs a volume, too."
)


def signed(key=KEY, **claims):
    """The header with a token. A claim that is None is left out."""

    def encoded(data):
        return base64.urlsafe_b64encode(data).rstrip(b"=").decode()

    claims = {name: value for name, value in {"exp": 4102444800, **claims}.items() if value is not None}
    text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "HS256", "typ": "JWT"}, claims))
    return {"Authorization": f"Bearer {text}.{encoded(hmac.digest(key.encode(), text.encode(), 'sha256'))}"}


STAFF = signed(sub="staff-1", role="staff")
MIA = signed(sub="mia")
BEN = signed(sub="ben")


def expect(response, status, story=""):
    """Returns the response, if it has this status or one of these."""
    __tracebackhide__ = True
    allowed = status if isinstance(status, tuple) else (status,)
    assert response.status in allowed, (
        f"{story and story + ': '}{response.method} {response.url.removeprefix(API)} got {response.summary}, "
        f"expected {' or '.join(map(str, allowed))}"
    )
    return response


def expect_fields(found, expected, what):
    __tracebackhide__ = True
    assert isinstance(found, dict) and all(name in found and found[name] == expected[name] for name in expected), (
        f"{what} was {json.dumps(found)}, expected {json.dumps(expected)} in it"
    )


def listed(response, name):
    """The objects in a body such as {"orders": [...]}."""
    __tracebackhide__ = True
    body = expect(response, 200).json()
    found = body.get(name) if isinstance(body, dict) else None
    assert isinstance(found, list) and all(isinstance(item, dict) for item in found), (
        f"GET {response.url} returned {response.text[:120]}, expected an object with a list `{name}`"
    )
    return found


def add_concert(lab, name="jazz", seats=100, price=PRICE):
    __tracebackhide__ = True
    concert = {"name": f"An evening of {name}", "seats": seats, "price": price}
    response = lab.put(f"{API}/concerts/{name}", json=concert, headers=STAFF)
    if response.status != 201:
        lab.hint(START)
    expect(response, 201, "staff added a concert")
    return {"id": name, **concert}


def add_drawn_concert(lab, draw, seats=100):
    __tracebackhide__ = True
    return add_concert(lab, draw.word(), seats, price=draw.integer(100, 99_999))


def draw_customer(draw):
    """A name, and the header with its token."""
    name = draw.word()
    return name, signed(sub=name)


def new_order(quantity=2, concert="jazz", card=CARD):
    return {"concert": concert, "quantity": quantity, "card": card}


def order(lab, headers=MIA, **details):
    return lab.post(f"{API}/orders", json=new_order(**details), headers=headers)


def id_of(response, story="a customer ordered free seats"):
    """The ID of an order that must have been accepted."""
    __tracebackhide__ = True
    body = expect(response, 201, story).json()
    assert isinstance(body, dict) and isinstance(body.get("id"), str), (
        f"POST /orders returned {response.text[:120]}, expected an order with a string as its `id`"
    )
    return body["id"]


def buy(lab, headers=MIA, story="a customer ordered free seats", **details):
    __tracebackhide__ = True
    return id_of(order(lab, headers, **details), story)


def orders_of(lab, headers=MIA):
    __tracebackhide__ = True
    return listed(lab.get(f"{API}/orders", headers), "orders")


def services_of(lab, processes):
    """The learner's services to which these processes belong. The replica `sales-2` belongs to `sales`."""
    found = set()
    for process in set(processes) - GIVEN:
        for name in (re.sub(r"-\d+$", "", process), process):
            try:
                if name not in GIVEN and lab.running(name):
                    found.add(name)
                break
            except Exception:  # The lab has no service of this name.
                continue
    return found


def own_services(lab):
    """The learner's running services that have used the network: those that only listen, and those that call others."""
    links = lab.events("net.established")
    callers = services_of(lab, (link.from_ for link in links)) | {"api"}
    listeners = services_of(lab, (link.to for link in links)) - callers
    return sorted(listeners), sorted(callers - {"api"}) + ["api"]


def crash_all(lab):
    """Kills all of the learner's services, and returns them, databases first."""
    listeners, callers = own_services(lab)
    for service in reversed(listeners + callers):
        lab.crash(service)
    return listeners + callers


def start_again(lab, services):
    __tracebackhide__ = True
    lab.hint(RESTART)
    late = []
    for service in services:
        lab.restart(service)
        try:
            lab.wait_ready(service, within=RECOVERY)
        except AssertionError:  # It may need a service that comes later.
            late.append(service)
    for service in late:
        lab.restart(service)
        lab.wait_ready(service, within=RECOVERY)
    for path in ("/concerts", "/orders"):
        if not lab.wait(lambda: lab.get(API + path, MIA).ok, within=RECOVERY, every=1):
            expect(lab.get(API + path, MIA), 200, f"{RECOVERY} s after a restart of {', '.join(services)}")
