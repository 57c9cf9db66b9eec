ORDER = "http://orders:8001/orders/o-1"


def count_parcels(lab):
    lab.sleep(15)
    response = lab.get("http://shipping:8002/parcels")
    return len(response.json()["parcels"])


def test_ships_an_order(lab):
    lab.put(ORDER, {"item": "teapot"})
    assert count_parcels(lab) == 1


def test_ships_after_an_outage_of_kafka(lab):
    with lab.fault("down", from_="orders", to="kafka"):
        assert lab.put(ORDER, {"item": "teapot"}).ok
        lab.sleep(2)
    assert count_parcels(lab) == 1
