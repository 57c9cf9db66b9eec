"""What must hold in every check, and the traffic that tries to break it."""

import base64
import math
from array import array
from itertools import pairwise

import pytest
from help_pages import ARTICLES, CASES
from test_retrieval import ANY_QUESTION, HELPDESK, HOST, NEAREST, REPLACE, TOGETHER, put, search

SEARCHES = ("POST /searches", "POST /answers")
SLUGS = ["returns", "Returns", "return_"]
RETURNS = ARTICLES["returns"]
PARAGRAPHS = [*RETURNS["paragraphs"], RETURNS["paragraphs"][0].replace("30 days", "14 days")]
BEFORE_CHUNKING = ["test_search", "test_edits", "test_all_or_nothing", "test_evaluation"]


@pytest.mark.promise(except_in=BEFORE_CHUNKING)
@pytest.mark.hint(f"Make each paragraph a chunk. {REPLACE} {TOGETHER}")
def the_index_follows_the_articles(history):
    """A search finds k of the paragraphs that the articles have at that moment"""

    def model(articles, request):
        slug = request.segments[-1]
        if request.method == "PUT":
            articles[slug] = request.request_json
        elif request.method == "DELETE":
            articles.pop(slug, None)
        elif request.method == "GET":
            found, expected = request.json() if request.ok else request.status, articles.get(slug, 404)
            assert found == expected, f"{request} got {request.summary}, expected {expected}"
        else:
            expect_current(articles, request)

    # Only the provider fails here, and an edit that it fails must change nothing.
    requests = [one for one in history.requests("/articles/{slug}", *SEARCHES) if not one.is_uncertain]
    history.assert_consistent(model, dict(ARTICLES), requests)


@pytest.mark.promise
@pytest.mark.hint(f"Store each passage with its own vector. {NEAREST}")
def the_nearest_comes_first(history):
    """Passages come in the order of their distance from the question"""
    vectors = vectors_in(history)
    for post in (post for post in history.requests(*SEARCHES) if post.ok and not post.is_cut):
        question = post.request_json["text"]
        texts = [one["text"] for one in sources_of(post) if one["text"] in vectors and question in vectors]
        distances = [(math.dist(vectors[question], vectors[text]), text) for text in texts]
        for (near, first), (far, second) in pairwise(distances):
            assert near <= far + 0.0001, (
                f"a search for {question!r} put {first!r} before {second!r}, expected the nearer passage first"
            )


@pytest.mark.promise
@pytest.mark.hint("Any slug can be saved or deleted, even twice. Let the provider's errors reach their handler.")
def only_the_provider_causes_errors(history):
    """An edit or a search succeeds, or gets a 503 while the provider is failing"""
    for request in history.requests("PUT|DELETE /articles/{slug}", *SEARCHES):
        is_missing = request.method == "DELETE" and request.status == 404
        assert request.ok or is_missing or request.status == 503 and request.faults(), (
            f"{request} got {request.summary}, expected a success{' or a 503' if request.faults() else ''}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(copy_and_delete)
    traffic.route(lambda turn: ("PUT", article(turn), draft(turn.sample(PARAGRAPHS, turn.integer(1, 2)))))
    traffic.route(lambda turn: ("DELETE", article(turn)))
    traffic.route(lambda turn: ("GET", article(turn)))
    traffic.route(question)
    traffic.run(rounds=0, vary=False)


def question(turn):
    url = f"{HELPDESK}/{turn.choice(['searches', 'answers'])}"
    return "POST", url, {"text": turn.choice(list(CASES)), "k": turn.integer(1, 4)}


def article(turn):
    return f"{HELPDESK}/articles/{turn.choice(SLUGS)}"


def draft(paragraphs):
    return {**RETURNS, "paragraphs": paragraphs}


def copy_and_delete(lab):
    for slug in SLUGS:
        put(lab, slug, draft(PARAGRAPHS[::-1]))
    for slug in SLUGS[1:]:
        lab.delete(f"{HELPDESK}/articles/{slug}")
    put(lab, SLUGS[-1], draft(PARAGRAPHS[::-1]))
    with lab.fault("down", from_="helpdesk", to=HOST):
        # Either may succeed, if the help desk reuses the vectors that it has.
        put(lab, "new", RETURNS)
        put(lab, "retried", draft(PARAGRAPHS[:1]))
    put(lab, "retried", draft(PARAGRAPHS[:1]))
    lab.get(f"{HELPDESK}/articles/new")
    search(lab, ANY_QUESTION, 50)


def sources_of(post):
    return post.json()["sources"] if post.path == "/answers" else post.json()


def expect_current(articles, post):
    left = {slug: list(one["paragraphs"]) for slug, one in articles.items()}
    found, expected = sources_of(post), min(post.request_json["k"], sum(map(len, left.values())))
    for source in found:
        paragraph = next((one for one in left.get(source["slug"], []) if one in source["text"]), None)
        assert paragraph, f"{post} found {source}, expected only that article's current paragraphs, once each"
        left[source["slug"]].remove(paragraph)
    assert len(found) == expected, f"{post} with {post.request_text} found {len(found)} passages, expected {expected}"


def vectors_in(history):
    """The vector of each text that the help desk has had embedded. All have length 1."""
    vectors = {}
    for call in history.requests("POST /v1/embeddings", from_="helpdesk"):
        if call.ok and not call.is_cut:
            texts = call.request_json["input"]
            for text, one in zip([texts] if isinstance(texts, str) else texts, call.json()["data"]):
                vector = one["embedding"]
                vectors[text] = array("f", base64.b64decode(vector) if isinstance(vector, str) else vector)
    return vectors
