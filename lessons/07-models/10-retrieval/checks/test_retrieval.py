"""Whether the help desk finds the right passages, as the articles are now."""

import base64
import json
from array import array

import pytest
from help_pages import ARTICLES, CASES

HELPDESK = "http://helpdesk:8001"
HOST = "api.llm.example"
KEY = {"Authorization": "Bearer sk-lab-7c1e52d09a"}
ANY_QUESTION = "Can I pay with Visa?"

NEAREST = "Embed the question, and let the query `order_by(distance_to(vector))`, with no `where` and a limit of `k`."
REPLACE = "In `save`, delete all passages with the article's slug, and no others. Then add `passages_of(article)`."
TOGETHER = "Compute the passages first. Then write the article and its passages in one transaction, with one commit."


@pytest.mark.points(3)
@pytest.mark.hint(NEAREST)
def test_search(lab, draw):
    """A search returns the k passages that are nearest to the question, nearest first"""
    passages = indexed(lab)
    questions = draw.sample(list(CASES), 3)
    vectors = embedded(lab, [*questions, *(text for _, text in passages)])
    for question, k in zip(questions, draw.integers(1, 8, count=3)):
        start = lab.now
        found = search(lab, question, k)
        expected = sorted(passages, key=lambda one: -sum(a * b for a, b in zip(vectors[question], vectors[one[1]])))[:k]
        assert found == expected, f"a search for {question!r} with k={k} found {found}, expected {expected}"
        assert sent(lab, start) == [question], f"the search embedded {sent(lab, start)}, expected only the question"
        rows = max(one.rows or 0 for one in lab.events("db.statement", since=start))
        assert rows <= k, f"a search with k={k} read {rows} rows, expected PostgreSQL to choose the {k} nearest"


@pytest.mark.points(4)
@pytest.mark.hint(REPLACE)
def test_edits(lab, draw):
    """The index follows each article that is added, changed or deleted, at once"""
    slug, gone = draw.sample(list(ARTICLES), 2)
    others = [one for one in indexed(lab) if one[0] not in (slug, gone)]
    first, second, third = ARTICLES[slug]["paragraphs"]
    for what, paragraphs in (("rewritten", [third, second]), ("shortened", [second]), ("saved unchanged", [second])):
        start = lab.now
        put(lab, slug, {**ARTICLES[slug], "paragraphs": paragraphs}).raise_for_status()
        texts = sent(lab, start)
        lab.hint("Embed only the article that has changed. With thousands of them, `rebuild` would be slow and costly.")
        assert all(any(one in text for one in (first, second, third)) for text in texts), (
            f"the article {slug} was {what}, and the help desk embedded {texts}, expected only its own paragraphs"
        )
        lab.hint(REPLACE)
        expect_indexed(lab, slug, paragraphs, f"the article {slug} was {what}")

    lab.hint("`remove` has to delete the article's passages as well as the article.")
    lab.delete(f"{HELPDESK}/articles/{gone}").raise_for_status()
    left = [text for found, text in indexed(lab) if found == gone]
    assert not left, f"the article {gone} was deleted, and a search still found {left}, expected none of it"
    assert lab.get(f"{HELPDESK}/articles/{gone}").status == 404, (
        f"the article {gone} was deleted but is still there, expected 404"
    )
    new = f"{slug}-{draw.word()}"
    lab.hint(REPLACE)
    put(lab, new, ARTICLES[gone]).raise_for_status()
    expect_indexed(lab, new, ARTICLES[gone]["paragraphs"], f"the article {new} was added")

    versions = [{**ARTICLES[slug], "paragraphs": [one]} for one in (first, third)]
    lab.hint("Call `upsert` before you delete the passages. Its row lock makes a second editor wait.")
    # With two open connections and a slow link, the two transactions overlap.
    with lab.fault("latency", latency=20, from_="helpdesk", to="db"):
        lab.burst(f"{HELPDESK}/articles/{slug}", times=2)
        for response in lab.at_once(*(("PUT", f"{HELPDESK}/articles/{slug}", version) for version in versions)):
            response.raise_for_status()
    stored = lab.get(f"{HELPDESK}/articles/{slug}").json()["paragraphs"]
    expect_indexed(lab, slug, stored, f"two editors saved the article {slug} at once")
    now = [one for one in indexed(lab) if one[0] not in (slug, new)]
    lab.hint(REPLACE)
    assert now == others, (
        f"the articles that nobody edited had {len(now)} passages, expected the same {len(others)} as before"
    )
    expect_indexed(lab, new, ARTICLES[gone]["paragraphs"], f"the article {slug} was edited after {new} was added")


@pytest.mark.points(3)
@pytest.mark.hint(TOGETHER)
def test_all_or_nothing(lab):
    """An article and its passages change together, or not at all"""
    slug = "returns"
    first, _, third = ARTICLES[slug]["paragraphs"]
    # The provider can embed this paragraph, and the index has no vector of it to reuse.
    draft = {**ARTICLES[slug], "paragraphs": [first.replace("30 days", "14 days"), third]}
    before = indexed(lab)
    with lab.fault("http_abort", httpStatus=500, from_="helpdesk", to=HOST):
        response = put(lab, slug, draft)
    what = f"the provider failed while the article {slug} was being saved"
    assert response.status == 503, f"{what}, and the response was {response.summary}, expected 503"
    stored = lab.get(f"{HELPDESK}/articles/{slug}")
    assert stored.json() == ARTICLES[slug], f"{what}. It then was {stored.text}, expected the old version"
    assert indexed(lab) == before, f"{what}, and its passages changed, expected the old ones"

    for what, change in (
        ("saving", lambda: put(lab, slug, draft)),
        ("deleting", lambda: lab.delete(f"{HELPDESK}/articles/{slug}")),
    ):
        start = lab.now
        change().raise_for_status()
        statements = [(one.text.split()[0].upper(), one.t) for one in lab.events("db.statement", since=start)]
        writes = [t for verb, t in statements if verb in ("INSERT", "UPDATE", "DELETE")]
        between = [t for verb, t in statements if verb == "COMMIT" and writes[0] <= t < writes[-1]]
        assert not between, f"{what} an article took several transactions, expected one"
        late = [one for one in lab.events("http.request", from_="helpdesk", to=HOST, since=start) if one.t > writes[0]]
        assert not late, (
            f"{what} an article called the provider after its first write, expected no call while it holds locks"
        )


@pytest.mark.points(3)
@pytest.mark.hint(
    "Make a set of the slugs that the search found. Recall is the share of `case.relevant` that is in it."
)
def test_evaluation(lab, draw):
    """The evaluation reports recall@k"""
    for question, k in zip(draw.sample(list(CASES), 3), (1, 3, draw.integer(4, 6))):
        found = list(dict.fromkeys(slug for slug, _ in search(lab, question, k)))
        missing = draw.shuffled([slug for slug in ARTICLES if slug not in found])
        for hits, misses in ((found[-1:], []), ([], missing[:1]), (found[:1], missing[:2]), (found, missing[:1])):
            case = {"question": question, "relevant": hits + misses}
            response = lab.post(f"{HELPDESK}/evaluations", json={"cases": [case], "k": k})
            expected = round(len(hits) / len(hits + misses), 3)
            assert response.ok and response.json()["recall"] == expected, (
                f"the top {k} passages came from {found}, and the relevant articles were {hits + misses}. "
                f"The evaluation returned {response.summary}, expected a recall of {expected}"
            )


@pytest.mark.points(3)
@pytest.mark.hint("Make each paragraph of an article a chunk of its own.")
def test_recall(lab):
    """Recall@2 is at least 0.9, and every paragraph can be found by itself"""
    scores = [
        len({slug for slug, _ in search(lab, question, 2)} & set(relevant)) / len(relevant)
        for question, relevant in CASES.items()
    ]
    recall = sum(scores) / len(scores)
    assert recall >= 0.9, f"recall@2 of the 20 questions was {recall:.2f}, expected at least 0.9"
    passages = indexed(lab)
    for slug, article in ARTICLES.items():
        own = [text for found, text in passages if found == slug]
        assert len(own) == 3 and all(any(paragraph in text for text in own) for paragraph in article["paragraphs"]), (
            f"the passages of the article {slug} were {own}, expected one for each of its three paragraphs"
        )


def search(lab, question, k):
    found = lab.post(f"{HELPDESK}/searches", json={"text": question, "k": k}).raise_for_status().json()
    return [(one["slug"], one["text"]) for one in found]


def indexed(lab):
    """Returns all passages, since there are fewer than 50."""
    passages = sorted(search(lab, ANY_QUESTION, 50))
    if not passages:
        lab.hint(NEAREST)
    assert passages, f"a search for {ANY_QUESTION!r} with k=50 found nothing, expected every passage"
    return passages


def put(lab, slug, draft):
    return lab.put(f"{HELPDESK}/articles/{slug}", json=draft)


def sent(lab, since):
    """Returns the texts that the help desk has had embedded."""
    inputs = [
        json.loads(one.body.text)["input"] for one in lab.events("http.request", from_="helpdesk", to=HOST, since=since)
    ]
    return [text for one in inputs for text in ([one] if isinstance(one, str) else one)]


def embedded(lab, texts):
    body = {"model": "all-MiniLM-L6-v2", "input": texts, "encoding_format": "base64"}
    data = lab.post(f"https://{HOST}/v1/embeddings", json=body, headers=KEY).raise_for_status().json()["data"]
    return {text: array("f", base64.b64decode(one["embedding"])) for text, one in zip(texts, data)}


def expect_indexed(lab, slug, paragraphs, what):
    """Holds whether only the first paragraph is indexed or all are, with or without the title."""
    texts = [text for found, text in indexed(lab) if found == slug]
    held = sorted(next((one for one in paragraphs if one in text), text) for text in texts)
    assert held in (paragraphs[:1], sorted(paragraphs)), (
        f"{what}, and its passages were {texts}, expected those of {paragraphs}"
    )
    nearest = search(lab, texts[0], 1)
    assert nearest == [(slug, texts[0])], (
        f"{what}. A search for its passage {texts[0]!r} found {nearest}, expected that passage"
    )
