"""The checks play the browsers themselves: they follow each redirect, and keep the cookies."""

from urllib.parse import parse_qs, urlsplit

import pytest

PORTAL = "http://portal:8002"
LINK = {"from_": "portal", "to": "id"}
OWN = {"mia": [1, 3], "leo": [1, 3], "ben": [2, 5], "eve": [4]}
TOTALS = {"teapots": {"mia": 180, "ben": 5200, "eve": 0}, "cups": {"mia": 96, "ben": 0, "eve": 24}}

PKCE = (
    "Keep a new `secrets.token_urlsafe(32)` in each `attempt`. Send its `s256` as `code_challenge`, with the "
    "`code_challenge_method` S256, and later the verifier itself as `code_verifier`."
)
REFRESH = "When `expires_at` has passed, request new tokens, and `keep` them all: a refresh token works only once."
SAME_TENANT = "Compare the order's tenant with the token's, using `==`, for both GET and DELETE."
AS_UNKNOWN = "Respond exactly as if the order did not exist. Anything else confirms that it does."


class Browser:
    def __init__(self, lab, user):
        self.lab, self.user, self.cookies, self.seen = lab, user, {}, ""

    @property
    def headers(self):
        return {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}

    def open(self, url, method="GET"):
        response = self.lab.request(method, PORTAL + url if url.startswith("/") else url, headers=self.headers)
        self.seen += f"{dict(response.headers)} {response.text}"
        name, _, value = response.headers.get("set-cookie", "").split(";")[0].partition("=")
        if name:
            self.cookies[name] = value
        return response

    def follow(self, url):
        response = self.open(url)
        if response.status != 303:
            self.lab.hint(PKCE)
        assert response.status == 303, (
            f"{self.user} was signing in, and {urlsplit(url).path} got {response.summary}, expected a redirect"
        )
        return response.headers["location"]

    def get_code(self):
        return self.follow(f"{self.follow('/login')}&user={self.user}")

    def sign_in(self):
        self.follow(self.get_code())
        return self

    def expect_orders(self, story, response=None):
        response = self.open("/orders") if response is None else response
        assert response.status == 200, f"{story}, and {self.user}'s GET /orders got {response.summary}, expected 200"
        found = [order["id"] for order in response.json()]
        assert found == OWN[self.user], f"{story}, and {self.user} got the orders {found}, expected {OWN[self.user]}"


@pytest.mark.points(3)
@pytest.mark.hint(PKCE)
def test_pkce(lab, draw):
    """A code works only in the browser that began its sign-in"""
    browsers = [Browser(lab, user) for user in draw.sample(list(OWN), 2)]
    callbacks = [browser.get_code() for browser in browsers]
    for browser, callback in zip(browsers, callbacks):
        browser.follow(callback)
        browser.expect_orders("two people had signed in at the same time")

    stolen = code_in(Browser(lab, "mia").get_code())
    eve = Browser(lab, "eve")
    own = eve.get_code()
    response = eve.open(own.replace(code_in(own), stolen))
    assert response.status == 401, f"Eve took Mia's code to /callback, and got {response.summary}, expected 401"
    response = eve.open("/me")
    assert response.status == 401, f"Eve's code was rejected, but GET /me got {response.summary}, expected 401"

    verifiers = [form.get("code_verifier", [""])[0] for form in token_requests(lab)]
    assert all(verifiers), "the portal exchanged a code without a code_verifier, expected one every time"
    lab.hint("Whoever sees the browser's URLs must not learn the verifier. Make it a secret of its own, not `state`.")
    seen = "".join(browser.seen for browser in browsers)
    assert not any(verifier in seen for verifier in verifiers), (
        "a code_verifier was in a response to the browser, expected it to stay in the portal"
    )
    lab.hint("Keep the comparison of `state` in `callback`.")
    ben = Browser(lab, "ben")
    response = ben.open(ben.get_code().replace("state=", "state=x"))
    assert response.status == 401, f"/callback with another state got {response.summary}, expected 401"


@pytest.mark.points(3)
@pytest.mark.hint(REFRESH)
def test_refresh(lab, draw):
    """A session outlives its access tokens, until the provider ends it"""
    browser = Browser(lab, draw.choice(list(OWN))).sign_in()
    for times in ("once", "twice"):
        lab.hint(REFRESH)
        lab.sleep(draw.integer(11, 30))
        browser.expect_orders(f"the access token had expired {times}")
        lab.hint("Refresh only when `time.monotonic()` has reached `expires_at`.")
        since = lab.now
        lab.sleep(3)
        browser.expect_orders("the access token was 3 s old")
        assert not token_requests(lab, since), "the portal replaced an access token after 3 s, expected it to reuse it"

    lab.hint("Let the exceptions of `request_tokens` pass, and change the session only after it has succeeded.")
    lab.sleep(11)
    with lab.fault("down", **LINK):
        response = browser.open("/orders")
    assert response.status == 503, f"the provider was down, and GET /orders got {response.summary}, expected 503"
    browser.expect_orders("the provider had recovered")

    ended = lab.delete(f"http://id:8003/users/{browser.user}/sessions")
    assert ended.status == 204, f"ending the sessions got {ended.summary}, expected 204: leave id as it is"
    lab.sleep(11)
    response = browser.open("/orders")
    assert response.status == 401, f"the sign-in was revoked, and GET /orders got {response.summary}, expected 401"
    lab.hint("Tokens stay in the portal. The browser needs only its cookie.")
    lab.assert_no_leak("eyJ", *(form["refresh_token"][0] for form in token_requests(lab) if "refresh_token" in form))


@pytest.mark.points(2)
def test_two_tabs(lab, draw):
    """Concurrent requests share one refresh"""
    browsers = [Browser(lab, user).sign_in() for user in OWN]
    first, tabs = browsers[0], draw.integer(3, 5)
    lab.hint("Create one lock for each session, and look at `expires_at` only once you hold it.")
    lab.sleep(11)
    since = lab.now
    for response in lab.burst(f"{PORTAL}/orders", times=tabs, headers=first.headers):
        first.expect_orders(f"{tabs} tabs loaded at once with an expired token", response)
    refreshes = len(token_requests(lab, since))
    assert refreshes == 1, f"{tabs} tabs caused {refreshes} refreshes, expected 1"

    lab.sleep(11)
    responses = lab.at_once(*[("GET", f"{PORTAL}/orders", None, browser.headers) for browser in browsers])
    for browser, response in zip(browsers, responses):
        lab.hint("Keep the tokens in their own session, and refresh each session with its own refresh token.")
        browser.expect_orders("four people came back at once", response)
        lab.hint("One lock for all sessions makes everybody queue. Create it in `__init__`.")
        assert response.elapsed <= 0.5, (
            f"four people came back at once, and {browser.user} waited {response.elapsed:.1f} s, expected at most 0.5 s"
        )


@pytest.mark.points(4)
def test_tenants(lab, draw):
    """Another tenant's order cannot be read, cancelled or detected"""
    for user in draw.shuffled(["mia", "ben", "eve"]):
        browser = Browser(lab, user).sign_in()
        browser.expect_orders("nothing had failed")
        for method in ("GET", "DELETE"):
            lab.hint(SAME_TENANT)
            unknown = draw.integer(100, 999)
            missing = browser.open(f"/orders/{unknown}", method)
            assert missing.status == 404, f"{method} /orders/{unknown} got {missing.summary}, expected 404"
            for number in sorted({1, 2, 3, 4, 5} - set(OWN[user])):
                response = browser.open(f"/orders/{number}", method)
                what = f"order {number} is another tenant's, and {user}'s {method}"
                lab.hint(SAME_TENANT if response.ok else AS_UNKNOWN)
                assert response.status == 404, f"{what} got {response.summary}, expected 404"
                expected = missing.text.replace(str(unknown), "N")
                assert response.text.replace(str(number), "N", "N" in expected) == expected, (
                    f"{what} got {response.text}, expected the same words as for an unknown order: {missing.text}"
                )

    lab.hint("Orders belong to the tenant, so colleagues share them. Check the tenant before you change anything.")
    for user in ("leo", "ben", "eve"):
        browser = Browser(lab, user).sign_in()
        number = draw.choice(OWN[user])
        for status in ("open", "cancelled"):
            response = browser.open(f"/orders/{number}")
            assert response.status == 200 and response.json()["status"] == status, (
                f"{user}'s GET /orders/{number} got {response.summary}, expected 200 with the status {status}"
            )
            response = browser.open(f"/orders/{number}", "DELETE")
            assert response.status == 204, f"{user}'s DELETE /orders/{number} got {response.summary}, expected 204"


@pytest.mark.points(3)
def test_cache(lab, draw):
    """Each tenant has its own cached totals"""
    for user in draw.shuffled(["mia", "ben", "eve"]):
        browser = Browser(lab, user).sign_in()
        for item in TOTALS:
            lab.hint("The key must hold everything that the result depends on: the tenant and the item.")
            expect_total(browser, item, TOTALS[item][user])

    lab.hint("Joined into one string, two different pairs can give the same key. Use a tuple.")
    mia = Browser(lab, "mia").sign_in()
    for item in ("2-cups", "-2cups"):
        expect_total(mia, item, 0)

    lab.hint("Keep the cache, and let a tenant's users share it.")
    response = expect_total(Browser(lab, "leo").sign_in(), "teapots", 180)
    assert response.elapsed <= 0.5, (
        f"Leo asked for a total that Mia had just seen, and waited {response.elapsed:.1f} s, expected at most 0.5 s"
    )


def expect_total(browser, item, total):
    response = browser.open(f"/orders/totals/{item}")
    assert response.status == 200 and response.json() == {"total": total}, (
        f"{browser.user}'s GET /orders/totals/{item} got {response.summary}, expected a total of {total}"
    )
    return response


def code_in(url):
    return parse_qs(urlsplit(url).query)["code"][0]


def token_requests(lab, since=0):
    requests = lab.events("http.request", since=since, **LINK)
    return [parse_qs(request.body.text) for request in requests if request.path == "/token"]
