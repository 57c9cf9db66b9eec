"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_configuration import FIRST_KEY, ORDERS, wait_for_shop


@pytest.mark.promise
@pytest.mark.hint("Accept an order only once it is paid for. Only a 401 is safe to retry, because it has no effect.")
def charges_once(history):
    """An accepted order has been charged once, and no order twice"""
    for post in history.requests("POST /orders"):
        count = sum(call.ok or call.status == 0 for call in post.calls if call.path == "/charges")
        assert count == 1 if post.ok else count <= 1, (
            f"{post} got {post.summary} after {count} charges, expected {'one' if post.ok else 'at most one'}"
        )


@pytest.mark.promise
@pytest.mark.hint("Keep the `except` clause that turns a failed charge into a 502.")
def fails_only_with_payments(history):
    """An order gets a 502 if its charge fails, and a 201 otherwise"""
    for post in history.requests("POST /orders"):
        has_failed = not post.calls[-1].ok if post.calls else bool(post.faults())
        expected = 502 if has_failed else 201
        assert post.status == expected, f"{post} got {post.summary}, expected {expected}"


@pytest.mark.promise
@pytest.mark.hint("Never put a key in a log entry or a response, not even when it changes or a charge fails.")
def keeps_the_keys_secret(history):
    """No key appears in a response or in the log, however a charge ends"""
    keys = [FIRST_KEY, *(put.segments[1] for put in history.requests("PUT /keys/{key}"))]
    history.assert_no_leak(*keys)
    log = history.logs("orders")
    assert not any(key in log for key in keys), "the log of orders contains the key, expected it only in the Secret"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(wait_for_shop)
    traffic.route("POST", ORDERS)
    traffic.outage("orders", to="payments", ways=["refused", "lost-response", "reset", 401, 500])
    traffic.run(vary=False)
