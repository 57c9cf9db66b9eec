ORDERS = "http://orders:8001/orders"
TEAPOT = {"customer": "c-1", "item": "teapot"}


def owed(lab):
    lab.sleep(20)
    response = lab.get("http://billing:8002/accounts/c-1")
    return response.json()["owed"]


def test_bills_an_order(lab):
    lab.post(ORDERS, TEAPOT)
    assert owed(lab) == 45


def test_bills_what_was_ordered_while_it_was_down(lab):
    lab.crash("billing")
    lab.post(ORDERS, TEAPOT)
    lab.restart("billing")
    assert owed(lab) == 45
