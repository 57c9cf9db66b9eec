"""Reads concerts and orders out of a history, for the promises of all milestones."""

import base64
import json
import re
from functools import cache, lru_cache
from pathlib import Path

from audience import GIVEN, RECOVERY, listed, orders_of, signed

# For `except_in`. These checks also judge unfinished systems, and each milestone has different ones.
SCRIPTED = [
    name
    for file in Path(__file__).parent.glob("test_*.py")
    for name in re.findall(r"def (test\w*)", file.read_text("utf-8"))
    if name != "test_promises"
]
# The type of each field, and its greatest length or value.
NEW_CONCERT = {"name": (str, 100), "seats": (int, 100_000), "price": (int, 100_000)}
NEW_ORDER = {"concert": (str, 100_000), "quantity": (int, 6), "card": (str, 100)}
# In 2023. The checks' tokens expire either long before this, or long after it.
RECENTLY = 1_700_000_000


@cache
def claims_in(header):
    try:
        claims = json.loads(base64.urlsafe_b64decode(header.split(".")[1] + "=="))
    except (IndexError, ValueError):
        return {}
    is_valid = signed(**claims)["Authorization"] == header and claims["exp"] > RECENTLY and "sub" in claims
    return claims if is_valid else {}


def claims_of(request):
    """The claims of the request's token, which are empty unless it is valid."""
    return claims_in(request.request_headers.get("authorization", ""))


def customer_of(request):
    return claims_of(request).get("sub")


def key_of(post):
    """The customer and the idempotency key, or None without a key."""
    key = post.request_headers.get("idempotency-key")
    return key and (customer_of(post), key)


def fits(body, schema):
    return isinstance(body, dict) and all(
        type(body.get(name)) is kind and 1 <= (len(body[name]) if kind is str else body[name]) <= most
        for name, (kind, most) in schema.items()
    )


def is_secret(card):
    """Whether a card is too long to turn up in a text by chance."""
    return len(card) >= 8


def own_faults(request):
    """The faults of the learner's services from which they may not have recovered yet."""
    return [fault for fault in request.faults(before=RECOVERY) if fault.to not in GIVEN]


def has_lost_a_database(history):
    """The briefs do not ask that work in the background survives this."""
    return any(fault.type == "call_error" for fault in history.faults)


class Books:
    """What the API has told its callers.

    concerts   the first successful PUT of each concert
    posts      the orders that had a valid token and body
    orders     the first successful POST of each order
    sightings  each order in a response, as (request, order)
    """

    def __init__(self, history):
        self.concerts = {put.segments[1]: put for put in reversed(history.requests("PUT /concerts/{id}")) if put.ok}
        requests = history.requests("GET|POST /orders", "GET /orders/{id}")
        posts = [one for one in requests if one.method == "POST"]
        self.posts = [post for post in posts if customer_of(post) and fits(post.request_json, NEW_ORDER)]
        self.sightings = [(one, order) for one in requests if one.ok and not one.is_cut for order in orders_in(one)]
        self.orders = {order["id"]: one for one, order in reversed(self.sightings) if one.method == "POST"}

    def fields(self, name):
        """What an accepted order must say."""
        concert, quantity = (self.orders[name].request_json[field] for field in ("concert", "quantity"))
        total = {"total": quantity * self.concerts[concert].request_json["price"]} if concert in self.concerts else {}
        return {"id": name, "concert": concert, "quantity": quantity, **total}

    def stored(self, lab):
        """Fetches every customer's orders, by ID."""
        customers = sorted({customer_of(post) for post in self.posts})
        return {str(order.get("id")): order for name in customers for order in orders_of(lab, signed(sub=name))}


books_of = lru_cache(maxsize=1)(Books)


def orders_in(request):
    is_list = (request.method, request.path) == ("GET", "/orders")
    found = listed(request, "orders") if is_list else [request.json()]
    assert all(isinstance(order, dict) and isinstance(order.get("id"), str) for order in found), (
        f"{request} got {request.summary}, expected a string as the `id` of each order"
    )
    return found
