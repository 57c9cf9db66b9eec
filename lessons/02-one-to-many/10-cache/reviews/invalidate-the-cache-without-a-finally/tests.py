TEAPOT = "http://orders:8001/products/teapot"


def test_the_second_look_is_fast(lab):
    lab.get(TEAPOT)
    assert lab.get(TEAPOT).elapsed < 0.1


def test_shows_a_new_price_at_once(lab):
    assert lab.get(TEAPOT).json()["price"] == 45
    lab.put(TEAPOT, {"price": 50})
    assert lab.get(TEAPOT).json()["price"] == 50
