"""What the shop's app gets from the gateway. Each check starts with o-1 and o-3 of Mia's, and o-2 of Ben's."""

from urllib.parse import parse_qs, urlsplit

import pytest

GATEWAY = "http://gateway:8000"
KETTLE = {"item": "kettle", "address": "12 Mill Lane"}
# Signed with the key in compose.yaml, and valid until 2040.
TOKENS = {
    "mia": "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJtaWEiLCJleHAiOjIyMDg5ODg4MDB9.ydRNKurlb3w1cSjx5XOc67dedARDkeIKvz_0gNoifrE",
    "ben": "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJiZW4iLCJleHAiOjIyMDg5ODg4MDB9.jBlh7Th74ZN1Q-jmWRvSXer9ElLhNpW93I0fAr6RhP4",
}


@pytest.mark.points(4)
@pytest.mark.hint(
    "Pass on everything that the app has sent: `request.method`, `request.url.query`, `await request.body()` and the headers. "
    "`api_route` takes a list of methods."
)
def test_requests(lab):
    """A request reaches its service whole"""
    newest = expect(lab, "GET", "/orders?limit=1", "mia", 200)
    found = [order["id"] for order in newest.json().get("orders", [])]
    if len(found) > 1:
        lab.hint("What comes after the question mark is in `request.url.query`. Pass it on with `params=...`.")
    assert found == ["o-3"], f"Mia asked for /orders?limit=1, and got {', '.join(found) or 'no order'}, expected only her newest, o-3"
    placed = ask(lab, "POST", "/orders", "mia", KETTLE)
    if placed.status == 422:
        lab.hint("The body has not arrived as JSON. It needs `content=await request.body()`, and the header Content-Type, which says that it is JSON.")
    elif placed.status in (500, 502) and "Too little data" in "".join(lab.logs("gateway")):
        lab.hint("The headers announce a body, and there is none. Pass it on, too: `content=await request.body()`.")
    elif placed.status == 200:
        lab.hint("201 means that something new is there. Return the status of the service, too: `response.status_code`.")
    assert placed.status == 201, f"Mia sent POST /orders with a kettle, and got {described(placed)}, expected 201"
    order = placed.json()
    assert order.get("item") == "kettle", f"Mia ordered a kettle, and got {described(placed)}, expected her new order"
    expect(lab, "DELETE", f"/orders/{order['id']}", "mia", 204)
    # orders has no PUT, so its response tells nothing. What counts is what has arrived there.
    path = "/orders/o-1?wrap=paper&wrap=ribbon"
    changed = ask(lab, "PUT", path, "mia", KETTLE)
    arrived = [event for event in lab.events("http.request", from_="gateway", to="orders") if event.method == "PUT"]
    lab.hint('Whether a service takes a PUT is for the service to say. Pass on all four methods: `methods=["GET", "POST", "PUT", "DELETE"]`.')
    assert arrived, f"Mia sent PUT {path}, and got {described(changed)}. No PUT reached orders, expected that the gateway passes it on"
    lab.hint("Not only a POST has a body. Pass on `await request.body()` with every method.")
    assert "kettle" in arrived[0].body.text, f"Mia sent PUT {path} with a kettle, and it reached orders without the kettle, expected the same body"
    lab.hint("A name can come twice after the question mark, and a `dict` keeps only one of its values. Pass on `request.url.query` as it is.")
    whole = parse_qs(urlsplit(arrived[0].path).query) == {"wrap": ["paper", "ribbon"]}
    assert whole, f"Mia sent PUT {path}, and orders got PUT {arrived[0].path}, expected the same"


@pytest.mark.points(4)
@pytest.mark.hint(
    "Return the response as it came: `Response(response.content, response.status_code, media_type=...)`. "
    "An error response of a service is no error of the gateway."
)
def test_responses(lab):
    """The app gets the response of the service, errors included"""
    missing = ask(lab, "GET", "/orders/o-99", "mia")
    if missing.status > 500 or "HTTPStatusError" in "".join(lab.logs("gateway")):
        lab.hint("The service has answered: there is no such order. The app needs to know that, so do not call `raise_for_status()` here.")
    assert missing.status == 404, f"there is no order o-99, and GET /orders/o-99 got {described(missing)}, expected 404"
    assert "o-99" in missing.text, f"orders said what was missing, and GET /orders/o-99 got {described(missing)}, expected the same text"
    expect(lab, "POST", "/orders", "mia", 422, {"item": "kettle"})
    products = lab.get(f"{GATEWAY}/products", headers={"Accept-Encoding": "gzip", **token("mia")})
    if "Content-Length" in "".join(lab.logs("gateway")):
        lab.hint(
            "Stock compresses long responses, and HTTPX2 has unpacked this one. So the old headers Content-Encoding and Content-Length are no longer true. "
            "Pass on Content-Type, and leave those two out."
        )
    # A gateway may also pass on the compressed response as it is.
    whole = products.text.startswith("\x1f") if header(products, "content-encoding") == "gzip" else '"red bowl"' in products.text
    assert products.status == 200 and whole, f"GET /products got {described(products)}, expected the list of all products"
    kind = header(products, "content-type")
    assert kind.startswith("application/json"), f"GET /products got a response of the type {kind or 'none'}, expected application/json"
    with lab.fault("http_abort", httpStatus=503, from_="gateway", to="stock"):
        busy = ask(lab, "GET", "/products", "mia")
    assert busy.status == 503, f"stock returned a 503, and GET /products got {described(busy)}, expected the same error"
    lab.hint('Not every response is JSON. Return the type that the service has sent: `media_type=response.headers.get("Content-Type")`.')
    kind = header(busy, "content-type")
    assert kind.startswith("text/plain"), f"stock returned an error as text/plain, and GET /products got it as {kind or 'no type'}"


@pytest.mark.points(4)
@pytest.mark.hint(
    "Only the gateway may write X-Customer. Remove the header that came from outside in any case, also if there is no token, and then add your own. "
    "In `dict(request.headers)`, all names are in small letters."
)
def test_who_is_asking(lab):
    """Only a token says who is asking"""
    for path in ("/orders/o-1", "/payments/o-1"):
        expect(lab, "GET", path, "mia", 200)
        for name in ("X-Customer", "x-customer"):
            liar = lab.get(GATEWAY + path, headers={name: "mia"})
            if liar.status == 403:
                lab.hint("403 means: I know you, and you may not do this. Here nobody knows who is asking: 401.")
            elif liar.status == 404:
                lab.hint("There was no token, and the service got a name all the same. Leave X-Customer out then: an empty name is a name, too.")
            assert liar.status == 401, f"somebody without a token sent GET {path} with the header {name}: mia, and got {described(liar)}, expected 401"
        forged = lab.get(GATEWAY + path, headers={"X-Customer": "mia", "Authorization": "Bearer made-up"})
        if forged.ok:
            lab.hint("A token can be there, and be wrong. Then the gateway writes no name, and the one from outside stays. Remove it in any case.")
        assert forged.status == 401, f"somebody sent GET {path} with a made-up token and the header X-Customer: mia, and got {described(forged)}, expected 401"
        ben = lab.get(GATEWAY + path, headers={"X-Customer": "mia", **token("ben")})
        if ben.ok:
            lab.hint("Ben's token is right, but the name from outside has won. Remove that before you write the one from the token.")
        assert ben.status == 404, f"Ben sent GET {path} with his token and the header X-Customer: mia, and got {described(ben)}, expected 404"


@pytest.mark.points(2)
@pytest.mark.hint("The gateway says who is asking. Whether they may do that is for the service to decide: everybody may look at the products.")
def test_strangers(lab):
    """Everybody may look at the products, also without a token"""
    product = ask(lab, "GET", "/products/blue%20teapot", None)
    assert product.status == 200, f"somebody without a token sent GET /products/blue%20teapot, and got {described(product)}, expected 200"


@pytest.mark.points(4)
@pytest.mark.hint(
    "If there is no response, `client.request` raises a `httpx2.HTTPError`. Catch it, and return a 502 Bad Gateway. "
    "If it is a `httpx2.TimeoutException`, return a 504 Gateway Timeout."
)
def test_no_response(lab):
    """If a service does not respond, the app learns that, and can use the others"""
    with lab.fault("down", from_="gateway", to="payments"):
        gone = ask(lab, "GET", "/payments/o-1", "mia")
        assert gone.status in (502, 503), f"payments was down, and GET /payments/o-1 got {described(gone)}, expected 502"
        expect(lab, "GET", "/orders/o-1", "mia", 200)
    with lab.fault("timeout", timeout=0, from_="gateway", to="payments"):
        late = ask(lab, "GET", "/payments/o-1", "mia")
        if late.status == 0:
            lab.hint("The gateway waits forever. Keep the timeout of the client: without one, each request that hangs stays in the gateway.")
        elif late.status in (502, 503):
            lab.hint("`httpx2.TimeoutException` is a `httpx2.HTTPError`, too. Python takes the first `except` that fits, so write this one first.")
        assert late.status == 504, f"payments did not respond in time, and GET /payments/o-1 got {described(late)}, expected 504"
    with lab.fault("reset_peer", timeout=0, from_="gateway", to="payments"):
        broken = ask(lab, "GET", "/payments/o-1", "mia")
    lab.hint("A connection can also break after it was made. Catch `httpx2.HTTPError`, which covers all the ways in which a call can fail.")
    assert broken.status in (502, 503), f"payments broke the connection, and GET /payments/o-1 got {described(broken)}, expected 502"
    lab.hint("Payments has recovered. Keep using one client, and do not close it after an error.")
    expect(lab, "GET", "/payments/o-1", "mia", 200)


def expect(lab, method, path, customer, status, json=None):
    response = ask(lab, method, path, customer, json)
    if response.status == 405:
        lab.hint("405 means that the gateway does not take this method. `@app.api_route(..., methods=[...])` has a list of those that it takes.")
    elif response.status == 500 and status == 204:
        lab.hint("A 204 has no content, so there is no JSON to read. Do not unpack responses: `response.content` is what the service has sent.")
    assert response.status == status, f"{customer.title()} sent {method} {path}, and got {described(response)}, expected {status}"
    return response


def ask(lab, method, path, customer, json=None):
    return lab.request(method, GATEWAY + path, json=json, headers=token(customer))


def token(customer):
    return {"Authorization": f"Bearer {TOKENS[customer]}"} if customer else {}


def header(response, name):
    return next((value for each, value in dict(response.headers).items() if each.lower() == name), "")


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}".rstrip()
