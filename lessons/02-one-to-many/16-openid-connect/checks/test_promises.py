"""What must hold in every check, and the traffic that tries to break it."""

from urllib.parse import parse_qsl

import pytest
from test_portal import OWN, PORTAL, TOTALS, Browser, code_in

# Leo works with Mia, and shares her totals.
COLLEAGUES = {"leo": "mia"}


@pytest.mark.promise
@pytest.mark.hint("Refresh under the session's own lock, and change the session only after the refresh has succeeded.")
def sessions_survive(history):
    """A session works until it is revoked, apart from a 503 while the provider is down"""
    revoked = {one.segments[1] for one in history.requests("DELETE /users/{user}/sessions")}
    for request, user in visits(history, "/orders*"):
        is_excused = (request.status == 401 and user in revoked) or (request.status == 503 and request.faults())
        expected = "a response from orders, or a 503" if request.faults() else "a response from orders"
        assert is_served(request) or is_excused, f"{user}'s {request} got {request.summary}, expected {expected}"


@pytest.mark.promise
@pytest.mark.hint("Look at `expires_at` once you hold the lock, and pass every new set of tokens to `keep`.")
def refreshes_only_when_due(history):
    """A token is refreshed only when it is about to expire, and never reaches the browser"""
    issued = {}
    for call in history.requests("POST /token", from_="portal"):
        token = dict(parse_qsl(call.request_text)).get("refresh_token")
        if token in issued:
            age = call.sent - issued[token]
            assert age > 3, f"the portal replaced an access token after {age:.1f} s, expected it to reuse it"
        if call.ok:
            issued[call.json()["refresh_token"]] = call.ended
    history.assert_no_leak("eyJhbGci", *issued)


@pytest.mark.promise
@pytest.mark.hint("Compare the order's tenant with the token's before you read or change anything else.")
def isolates_orders(history):
    """Colleagues share their orders, which do not exist for other tenants"""
    served = [visit for visit in visits(history, "/orders", "/orders/{id}") if is_served(visit[0])]
    users = {id(request): user for request, user in served}

    def model(cancelled, request):
        user = users[id(request)]
        seen = f"{user}'s {request} got {request.summary}"
        numbers = [int(number) for number in request.segments[1:]] or OWN[user]
        status = 404 if numbers[0] not in OWN[user] else 204 if request.method == "DELETE" else 200
        assert request.status == status, f"{seen}, expected {status}"
        if status == 204:
            cancelled.update(numbers)
        elif status == 200:
            shown = request.json() if request.path == "/orders" else [request.json()]
            expected = {number: "cancelled" if number in cancelled else "open" for number in numbers}
            assert {one["id"]: one["status"] for one in shown} == expected, f"{seen}, expected the statuses {expected}"

    history.assert_consistent(model, set(), [request for request, _ in served])


@pytest.mark.promise
@pytest.mark.hint("Make the key a tuple of the tenant and the item, and keep it in a local variable.")
def isolates_totals(history):
    """Each tenant gets its own totals"""
    for request, user in visits(history, "GET /orders/totals/{item}"):
        total = TOTALS.get(request.segments[2], {}).get(COLLEAGUES.get(user, user), 0)
        assert not is_served(request) or request.json() == {"total": total}, (
            f"{user}'s {request} got {request.summary}, expected a total of {total}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(sign_in)
    traffic.route(lambda turn: visit(turn, "DELETE", f"/orders/{turn.integer(0, 4)}"))
    traffic.route(lambda turn: visit(turn, "GET", turn.choice(["/orders", "/orders/1", "/orders/2"])))
    traffic.route(compare_totals)
    traffic.run(rounds=1, vary=False)


def visit(turn, method, path):
    return method, PORTAL + path, None, turn.choice(turn.given)


def compare_totals(turn):
    """a request for the same total from each of two tenants"""
    url = f"{PORTAL}/orders/totals/{turn.choice(TOTALS)}"
    turn.lab.at_once(*[("GET", url, None, headers) for headers in turn.given])


def sign_in(lab):
    """Returns the cookies of two tenants. Mia's token has expired, and two tabs have twice failed to refresh it."""
    mia = Browser(lab, "mia").sign_in()
    lab.sleep(11)
    with lab.fault("http_abort", httpStatus=500, from_="portal", to="id"):
        lab.burst(f"{PORTAL}/orders", times=2, headers=mia.headers)
    with lab.fault("timeout", direction="upstream", from_="portal", to="id"):
        lab.burst(f"{PORTAL}/orders", times=2, headers=mia.headers)
    return [mia.headers, Browser(lab, "ben").sign_in().headers]


def visits(history, *routes):
    """Yields each request from a browser that has signed in, with its user."""
    authorised = [one for one in history.requests("GET /authorize") if one.status == 303]
    codes = {code_in(one.headers["location"]): one.query["user"] for one in authorised}
    callbacks = [one for one in history.requests("GET /callback") if one.status == 303]
    users = {one.headers.get("set-cookie", "").split(";")[0]: codes[one.query["code"]] for one in callbacks}
    for request in history.requests(*routes, to="portal"):
        for cookie in request.request_headers.get("cookie", "").split("; "):
            if cookie in users:
                yield request, users[cookie]


def is_served(request):
    return request.ok or request.status == 404
