"""The generated traffic that all milestones share."""

from audience import (
    API, CARD, MIA, RECOVERY, STAFF, add_concert, buy, crash_all, new_order, signed, start_again,
)  # fmt: skip

# A careless comparison or URL confuses these names.
CUSTOMERS = [MIA, signed(sub="Mia"), signed(sub="mia&o'neil +1")]
ORDERS = f"{API}/orders"
TIMEOUT = 30


def open_hall(lab):
    """Adds a large concert and a small one, and returns the ID of an order of mia's."""
    lab.wait(lambda: all(lab.get(API + path, MIA).ok for path in ("/concerts", "/orders")), within=RECOVERY, every=1)
    add_concert(lab, "jazz", seats=100_000, price=99_999)
    add_concert(lab, "jazz2", seats=7, price=1)
    return buy(lab)


def add(turn):
    name = turn.choice([" Rock 'n' Roll ", 'Dvořák: "100%"', "é" * 100, "0"])
    concert = {"name": name, "seats": turn.integer(1, 100_000), "price": turn.integer(1, 100_000)}
    return "PUT", f"{API}/concerts/{turn.choice(['', '0', 'z'])}{turn.number}", concert, STAFF


def place(turn):
    card = turn.choice([CARD, f"tok_{turn.name()} &+é", "tok_".ljust(100, "y")])
    return "POST", ORDERS, new_order(turn.integer(1, 6), card=card), turn.choice(CUSTOMERS)


def compete(turn):
    """An order for the small concert, with the shortest card."""
    return "POST", ORDERS, new_order(turn.integer(1, 4), "jazz2", "x"), turn.choice(CUSTOMERS)


def trespass(turn):
    concert = {"name": "Jazz", "seats": 9, "price": 9}
    return turn.choice([
        ("PUT", f"{API}/concerts/jazz", concert, signed(sub="staff", role=turn.choice(["Staff", "ex-staff", ""]))),
        ("PUT", f"{API}/concerts/jazz2", concert, STAFF),
        ("POST", ORDERS, new_order(concert=turn.choice(["JAZZ", "jaz", "jaz_"])), MIA),
        ("POST", ORDERS, new_order(1.5), MIA),
        ("GET", ORDERS, None, {"Authorization": "Bearer nonsense"}),
        ("GET", f"{ORDERS}/{turn.given}%3Fcustomer=mia", None, CUSTOMERS[1]),
    ])  # fmt: skip


def browse(turn):
    """a request for two pages of concerts"""
    page = turn.lab.get(f"{API}/concerts?limit={turn.integer(1, 3)}")
    if page.ok and isinstance(page.json(), dict) and str(link := page.json().get("next")).startswith("/"):
        turn.lab.get(API + link)


def show_concert(turn):
    return "GET", f"{API}/concerts/{turn.choice(['jazz', 'jazz2', 'jaz'])}"


def show_order(turn):
    return "GET", f"{ORDERS}/{turn.given}", None, turn.choice(CUSTOMERS)


def list_orders(turn):
    return "GET", ORDERS, None, turn.choice(CUSTOMERS)


EVERYDAY = [add, place, compete, trespass, browse, show_concert, show_order, list_orders]


def visit(traffic, *routes):
    traffic.setup(open_hall)
    for route in routes:
        traffic.route(route)


def write_errors(lab, service="api"):
    """The ways in which a write can fail for a service. With PostgreSQL, only SQLAlchemy's writes can be made to."""
    if any(link.port == 5432 for link in lab.events("net.established", from_=service)):
        return [{"calls": ["sqlalchemy.orm.persistence._save_obj"], "error": "sqlalchemy.exc.SQLAlchemyError"}]
    steps = {"calls": ["sqlite.write"]}, {"calls": ["sqlite.commit"]}
    return [{**step, "error": "SQLITE_FULL"} for step in steps]


def full_disk(lab, service="api"):
    with lab.fault("call_error", **write_errors(lab, service)[0], to=service):
        yield


def power_cut(lab):
    """Lets the earlier work end, and crashes everything just after the next requests."""
    lab.sleep(20)
    yield
    start_again(lab, crash_all(lab))
