"""Runs the learner's contract on four versions of stock that do not disturb orders, and on seven that break it."""

import pytest

CONTRACT = "stock/test_for_orders.py"

# Each version also has the changes of those before it, so the first one that is refused tells what was too strict.
HARMLESS = {
    "other-numbers": (
        "How many teapots there are changes all the time. Check that `pieces` is a number, not which one. To ask for too many, ask for a million. "
        "Do not check that a reservation lowers the number: how stock counts is the other team's work. "
        "Do not send what orders never sends, such as 0 pieces: the other team may decide to accept that."
    ),
    "new-fields": "A new field does not disturb orders, and neither does another order of the fields. Do not compare the whole response: check only the fields that orders reads.",
    "no-shelf": "orders never reads `shelf` or `item`, so the stock team may remove them. Check only the fields that orders reads.",
    "other-ids-and-messages": "orders passes on the ID as it is, and never reads the text of an error. Check that there is an ID, and check only the status of an error. Even the field `detail` may go.",
}
CORRECT = [list(HARMLESS)[-1]]
TOO_STRICT = "This test also stops a version that does not disturb orders, so it does not count yet. First make the two checks at the top pass."


@pytest.mark.points(1)
@pytest.mark.hint("Read the message: what did your test expect? Look into stock/main.py to see what stock returns.")
def test_passes_today(lab):
    """The version that customers have today keeps your contract"""
    lab.run_tests(CONTRACT).must_pass()


@pytest.mark.points(5)
def test_allows_harmless_changes(lab):
    """The stock team can change whatever orders does not need"""
    for version, hint in HARMLESS.items():
        lab.hint(hint)
        lab.run_tests(CONTRACT, on=version).must_pass()


@pytest.mark.points(2)
@pytest.mark.hint("orders reads `pieces` from the response to GET /items/teapot. Check that this field is there.")
def test_notices_new_name(lab):
    """Your contract stops the version in staging, which has renamed `pieces`"""
    expect_stopped(lab, "left-instead-of-pieces")


@pytest.mark.points(2)
@pytest.mark.hint(
    'orders compares `pieces` with 0, and Python cannot compare "12" with 0. Check the type: `isinstance(..., int)`. '
    '`int("12")` and most Pydantic models accept the text as well.'
)
def test_notices_text(lab):
    """Your contract stops a version in which the number has become a text"""
    expect_stopped(lab, "pieces-as-text")


@pytest.mark.points(2)
@pytest.mark.hint("For orders, a 404 means that the shop does not sell an item. Ask for an elephant, and check that you get exactly this status.")
def test_notices_missing_404(lab):
    """Your contract stops a version that no longer returns 404 for an elephant"""
    expect_stopped(lab, "200-for-unknown-items")
    expect_stopped(lab, "400-for-unknown-items")


@pytest.mark.points(2)
@pytest.mark.hint("For orders, only a 409 means that an item is sold out. Reserve a million teapots, and check that you get exactly this status.")
def test_notices_other_status(lab):
    """Your contract stops a version that no longer returns 409 when something is sold out"""
    expect_stopped(lab, "422-when-sold-out")


@pytest.mark.points(2)
@pytest.mark.hint("Reserve one teapot, and send exactly what orders sends: `item` and `pieces`, and nothing else. Then check that it worked.")
def test_notices_new_requirement(lab):
    """Your contract stops a version that requires more than orders sends"""
    expect_stopped(lab, "requires-a-customer")


@pytest.mark.points(2)
@pytest.mark.hint("orders reads `id` from the response to POST /reservations. Check that this field is there.")
def test_notices_missing_id(lab):
    """Your contract stops a version whose reservations have no `id`"""
    expect_stopped(lab, "number-instead-of-id")


def expect_stopped(lab, version):
    run = lab.run_tests(CONTRACT, on=version)
    try:
        run.must_fail(correct=CORRECT)
    except AssertionError:
        if run.failed:
            lab.hint(TOO_STRICT)
        raise
