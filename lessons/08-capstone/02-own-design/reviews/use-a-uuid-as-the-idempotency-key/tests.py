ORDER = "http://orders:8001/orders/o-1"
TEAPOT = {"item": "teapot", "card": "visa"}


def count_charges(lab):
    lab.sleep(10)
    response = lab.get("http://bank:8002/charges")
    return len(response.json()["charges"])


def test_a_double_click_charges_once(lab):
    lab.put(ORDER, TEAPOT)
    lab.put(ORDER, TEAPOT)
    assert count_charges(lab) == 1


def test_an_outage_of_the_bank_charges_once(lab):
    with lab.fault("down", to="bank"):
        lab.put(ORDER, TEAPOT)
        lab.sleep(2)
    assert count_charges(lab) == 1
