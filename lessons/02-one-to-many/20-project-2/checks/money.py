"""What the payment provider has seen, and which of the learner's services make up the selling side."""

from audience import API, CARD, MIA, PRICE, listed, services_of

PAYMENTS = "http://payments:9001"
DECLINED = "tok_declined"
# Seconds until an order is paid or declined, on a good day.
SOON = 5
UNAVAILABLE = (502, 503, 504)

PAY = "Send `POST /charges` with the order's ID, total and card. Then store `paid` for a 201, or `declined` for a 402."
ONCE = "Charge each order once, with its own ID as `order` and its total as `amount`."
SPLIT = "Move the orders into a service of their own. Let api pass each order on over HTTP, with the card in the body."


def charges(lab, name):
    """The amounts that were charged for an order."""
    found = listed(lab.get(f"{PAYMENTS}/charges"), "charges")
    return [charge["amount"] for charge in found if charge["order"] == name]


def expect_status(lab, name, status, story, within=SOON, headers=MIA):
    __tracebackhide__ = True
    seen = []

    def has_it():
        seen.append(lab.get(f"{API}/orders/{name}", headers))
        return seen[-1].ok and seen[-1].json().get("status") == status

    if not lab.wait(has_it, within=within, every=0.5):
        last = seen[-1]
        found = f"was {last.json().get('status')!r}" if last.ok else f"could not be read: {last.summary}"
        when = f"after {within:.0f} s " if within else ""
        raise AssertionError(f"{story}; {when}the order {found}, expected {status!r}")


def expect_charged_once(lab, name, story, total=2 * PRICE):
    __tracebackhide__ = True
    found = charges(lab, name)
    assert found == [total], f"{story}; the provider's charges for order {name} were {found}, expected {[total]}"


def order_takers(lab):
    """The learner's services to which api has passed an order."""
    __tracebackhide__ = True
    calls = lab.events("http.request", from_="api")
    found = services_of(lab, (call.to for call in calls if CARD in getattr(call.body, "text", ""))) - {"api"}
    lab.hint(SPLIT)
    assert found, "a customer ordered, and api passed the order to no other service of yours, expected it to"
    return sorted(found)
