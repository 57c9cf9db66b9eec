ORDER = "http://orders:8001/orders/o-1"
STOCK = "http://orders:8001/stock"


def test_a_change_takes_the_difference(lab):
    lab.put(ORDER, {"item": "teapot", "quantity": 3})
    assert lab.get(STOCK).json()["teapot"] == 3


def test_refuses_a_seventh_teapot(lab):
    change = {"item": "teapot", "quantity": 7}
    assert lab.put(ORDER, change).status == 409
    assert lab.get(ORDER).json()["quantity"] == 1
