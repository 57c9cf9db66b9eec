ORDERS = "http://orders:8001/orders"


def test_each_order_gets_its_own_id(lab):
    first = lab.post(ORDERS, {"item": "cup"}).json()
    second = lab.post(ORDERS, {"item": "cup"}).json()
    assert first["id"] != second["id"]


def test_cancels_only_that_order(lab):
    lab.delete(f"{ORDERS}/o-1")
    assert lab.get(f"{ORDERS}/o-1").status == 404
    assert lab.get(f"{ORDERS}/o-2").status == 200
