"""Generated traffic and faults for the selling side, whatever its services are called."""

from contextlib import ExitStack

from audience import new_order
from money import DECLINED, order_takers
from visitors import CUSTOMERS, ORDERS, full_disk

LOST = {"type": "timeout", "timeout": 0, "direction": "downstream"}
BROKEN = {"type": "limit_data", "bytes": 1, "direction": "downstream"}
# A request that is held stays so after the fault. Only the caller's timeout ends it.
HELD = {"type": "http_delay", "fixedDelay": 3_600_000}


def use_a_bad_card(turn):
    concert = turn.choice(["jazz", "jazz2"])
    return "POST", ORDERS, new_order(turn.integer(1, 3), concert, DECLINED), turn.choice(CUSTOMERS)


def full_ledger(lab):
    yield from full_disk(lab, order_takers(lab)[0])


def behind_api(**fault):
    """Returns a trouble on the links from api to the selling side."""

    def cause(lab):
        with ExitStack() as faults:
            for service in order_takers(lab):
                faults.enter_context(lab.fault(**fault, from_="api", to=service))
            yield

    return cause
