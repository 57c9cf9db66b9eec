ORDERS = "http://orders:8001/orders"
MAILS = "http://post:8002/mails"
ORDER = {"item": "teapot", "mail": "mia@example.com"}


def test_confirms_an_order(lab):
    lab.post(ORDERS, ORDER)
    lab.sleep(1)
    assert lab.get(MAILS).json()["count"] == 1


def test_survives_a_bad_address(lab):
    lab.post(ORDERS, {"item": "cup", "mail": "nowhere"})
    lab.post(ORDERS, ORDER)
    lab.sleep(1)
    assert lab.get(MAILS).json()["count"] == 1
