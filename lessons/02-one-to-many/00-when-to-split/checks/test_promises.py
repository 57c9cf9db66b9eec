"""What must hold in every check, and the traffic that tries to break it."""

import re

import pytest
from test_split import FACADE, INVALID, JOB, NEW, OLD, ROUTES, detail, expect, need, parsed, rating

OF_REVIEWS = ("/reviews", "/reviews/{id}", "/products/{item}/rating")
OF_SHOP = ["/products/rating", "/products/reviews", "/products/teapot", "/stock", "/trial/products"]
ITEMS = ["cup", "Cup", "c_p", "reviews"]
RULES = {
    "item": lambda item: isinstance(item, str) and item != "",
    "stars": lambda stars: stars in range(1, 6),
    "text": lambda text: isinstance(text, str) and len(text) <= 500,
}
SETS_SEQUENCE = re.compile(r"\bsetval\b|\brestart\b", re.IGNORECASE)
INSERTS = re.compile(r"\s*insert\b", re.IGNORECASE)


@pytest.mark.promise
@pytest.mark.hint(
    "Advance the sequence before the commit. If the job crashed between a commit and `setval`, its next run would see "
    "rows and do nothing."
)
def copies_in_one_transaction(history):
    """The job advances the sequence before it commits the reviews"""
    has_inserted = has_committed = False
    for statement in history.events("db.statement"):
        if (statement.client, statement.database) != (JOB, "reviews"):
            continue
        if SETS_SEQUENCE.search(statement.text):
            assert not has_committed, f"{JOB} advanced the sequence after its commit, expected one transaction for both"
            return
        has_inserted = has_inserted or bool(INSERTS.match(statement.text))
        has_committed = has_committed or (has_inserted and statement.text.upper().startswith("COMMIT"))


@pytest.mark.promise(except_in=["test_callers_notice_nothing"])
@pytest.mark.hint(f"{ROUTES} Leave everything else with the monolith.")
def routes_to_the_owner(history):
    """The facade sends the routes of reviews, and nothing else, to the new service"""
    moved = {request.seq for request in history.requests(*OF_REVIEWS, to="facade")}
    for request in history.requests(to="facade"):
        owner, reached = "reviews" if request.seq in moved else "shop", [call.to for call in request.calls]
        assert reached == [owner] or (not reached and request.faults()), (
            f"the facade sent {request} to {' and '.join(reached) or 'no service'}, expected {owner}"
        )


@pytest.mark.promise
@pytest.mark.hint("Compare your service with shop/reviews.py, and with the exception handler in shop/main.py.")
def works_as_before(history):
    """Through the facade, the reviews behave as the module's did"""
    requests = history.requests(*OF_REVIEWS, to="facade")
    for request in requests:
        assert not request.is_uncertain or request.faults(), f"{request} got {request.summary}, expected a result"
    history.assert_consistent(keep_reviews, OLD, [request for request in requests if not request.is_uncertain])


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(post_odd_reviews)
    reviews = f"{FACADE}/reviews"
    traffic.route(lambda turn: ("POST", reviews, {**NEW, "item": turn.choice(ITEMS), "stars": turn.integer(1, 5)}))
    traffic.route(lambda turn: ("POST", reviews, turn.choice(INVALID)[1]))
    traffic.route(lambda turn: ("DELETE", f"{reviews}/{turn.near(7, 40)}"))
    traffic.route(lambda turn: ("GET", f"{reviews}/{turn.near(0, 7, 40)}"))
    traffic.route(lambda turn: ("GET", f"{reviews}?item={turn.choice([*ITEMS, 'teapot', ''])}"))
    traffic.route(lambda turn: ("GET", f"{FACADE}/products/{turn.choice(ITEMS)}/rating"))
    traffic.route(lambda turn: ("GET", FACADE + turn.choice(OF_SHOP)))
    traffic.run(rounds=2, vary=False)


def post_odd_reviews(lab):
    need(lab, "reviews")
    for body in ({}, {**NEW, "stars": 2**63}, {**NEW, "text": " é☕ "}):
        lab.post(f"{FACADE}/reviews", json=body)


def keep_reviews(stored, request):
    """A model of the module. A deleted review stays in `stored`, as None."""
    if fields := invalid_fields(request):
        assert request.status == 422 and any(field in detail(request) for field in fields), (
            f"{request} got {request.summary}, expected 422 with a `detail` string that names `{fields[0]}`"
        )
    elif request.method == "POST":
        number = parsed(request).get("id")
        expect(request, 201, {"id": number, "text": "", **request.request_json})
        assert isinstance(number, int) and number not in stored, f"{request} got the ID {number!r}, expected a new one"
        stored[number] = request.json()
    elif len(request.segments) == 2:
        expect_review(stored, request, int(request.segments[1]))
    else:
        expect_overview(stored, request)


def invalid_fields(request):
    if request.method == "POST":
        body = {"item": None, "stars": None, "text": "", **request.request_json}
        return [field for field, value in body.items() if field not in RULES or not RULES[field](value)]
    if request.path == "/reviews":
        return [] if "item" in request.query else ["item"]
    return ["id"] if len(request.segments) == 2 and request.segments[1].isalpha() else []


def expect_review(stored, request, number):
    review = stored.get(number)
    if request.method == "GET" or number not in stored:
        expect(request, 200 if review else 404, review)
    # Two DELETEs at once may both find the review.
    elif review or request.status != 404:
        expect(request, 204)
        stored[number] = None


def expect_overview(stored, request):
    is_list = request.path == "/reviews"
    item = request.query["item"] if is_list else request.segments[1]
    own = [review for _, review in sorted(stored.items(), reverse=True) if review and review["item"] == item]
    if is_list:
        expect(request, 200, {"reviews": own[:20]})
    elif not own:
        expect(request, 200, {"item": item, "count": 0, "average": None})
    # Python and SQL round differently halfway between two tenths.
    elif sum(review["stars"] for review in own) * 20 / len(own) % 2 != 1:
        expect(request, 200, rating(item, own))
