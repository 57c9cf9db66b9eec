PRODUCTS = "http://orders:8001/products"


def test_shows_a_teapot(lab):
    assert lab.get(f"{PRODUCTS}/teapot").json()["available"]


def test_does_not_sell_elephants(lab):
    assert lab.get(f"{PRODUCTS}/elephant").status == 404


def test_says_when_stock_is_down(lab):
    lab.crash("stock")
    assert lab.get(f"{PRODUCTS}/teapot").status == 503
