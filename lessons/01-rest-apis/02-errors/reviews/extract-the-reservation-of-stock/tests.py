ORDERS = "http://orders:8001/orders"


def test_sells_a_teapot(lab):
    assert lab.post(ORDERS, {"item": "teapot"}).status == 201


def test_refuses_a_sixth_teapot(lab):
    order = {"item": "teapot", "quantity": 5}
    assert lab.post(ORDERS, order).status == 201
    assert lab.post(ORDERS, {"item": "teapot"}).status == 409


def test_refuses_what_it_does_not_sell(lab):
    assert lab.post(ORDERS, {"item": "elephant"}).status == 422
