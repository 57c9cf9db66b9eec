CUPS = "http://orders:8001/products/cup/similar"


def test_sheds_a_rush(lab):
    rush = lab.burst(CUPS, times=30)
    assert sum(response.ok for response in rush) == 10


def test_recovers_after_a_rush(lab):
    lab.burst(CUPS, times=30)
    assert lab.get(CUPS).status == 200
