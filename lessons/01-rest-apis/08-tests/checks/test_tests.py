"""Runs the learner's tests on two correct orders services, and on nine with a bug each."""

import pytest

TESTS = "orders/test_main.py"
CORRECT = ["with-other-ids", "with-a-class"]


@pytest.mark.points(2)
@pytest.mark.hint("Read the message: what did your test expect, and what does the service promise? Begin every test with a new shop, so that none depends on another.")
def test_passes_here(lab):
    """Your tests pass for your own orders service"""
    lab.run_tests(TESTS).must_pass()


@pytest.mark.points(4)
@pytest.mark.hint("This service does all that its callers can rely on, and does the rest in its own way. Only check what is promised, not how an ID looks or what a message says. Import only `create_app` from `main`.")
def test_accepts_correct_services(lab):
    """Your tests pass for correct services that somebody else has written"""
    for service in CORRECT:
        lab.run_tests(TESTS, on=service).must_pass()


@pytest.mark.points(2)
@pytest.mark.hint("How much are three cups? Compare the total with exactly this amount. For a single cup, a wrong calculation can give the right total.")
def test_notices_wrong_totals(lab):
    """Your tests notice when a customer pays too little"""
    lab.run_tests(TESTS, on="charges-too-little").must_fail(correct=CORRECT)


@pytest.mark.points(2)
@pytest.mark.hint("The service says that it has taken the order. Do not believe it: ask for it again.")
def test_notices_lost_orders(lab):
    """Your tests notice when an order is lost, or comes back changed"""
    lab.run_tests(TESTS, on="forgets-orders").must_fail(correct=CORRECT)
    lab.hint("This service finds the order again, but with another total. Compare the whole order with the one that `POST /orders` returned.")
    lab.run_tests(TESTS, on="forgets-the-total").must_fail(correct=CORRECT)


@pytest.mark.points(2)
@pytest.mark.hint("Ask for an ID that no order has.")
def test_notices_a_missing_404(lab):
    """Your tests notice when an order that does not exist gets no 404"""
    lab.run_tests(TESTS, on="returns-200-for-everything").must_fail(correct=CORRECT)
    lab.hint("This service returns an error for an unknown order, but it is a 400. Callers rely on 404, so check for exactly this status.")
    lab.run_tests(TESTS, on="unknown-gets-400").must_fail(correct=CORRECT)


@pytest.mark.points(2)
@pytest.mark.hint("Order all five teapots. Customers can have the last piece, too.")
def test_notices_unsold_pieces(lab):
    """Your tests notice when nobody can buy the last piece"""
    lab.run_tests(TESTS, on="keeps-the-last-piece").must_fail(correct=CORRECT)


@pytest.mark.points(2)
@pytest.mark.hint("Order all that there is, and then one more.")
def test_notices_an_endless_stock(lab):
    """Your tests notice when the shop sells what it no longer has"""
    lab.run_tests(TESTS, on="never-runs-out").must_fail(correct=CORRECT)


@pytest.mark.points(2)
@pytest.mark.hint("A refused order must not change anything. Have a look at the stock, before and after it.")
def test_notices_refusals_with_effects(lab):
    """Your tests notice when a refused order empties the shelf, or gets the wrong status"""
    lab.run_tests(TESTS, on="takes-what-it-refuses").must_fail(correct=CORRECT)
    lab.hint("This service refuses an order for 6 teapots, but with 400. Callers rely on 409, so check for exactly this status.")
    lab.run_tests(TESTS, on="refuses-with-400").must_fail(correct=CORRECT)
