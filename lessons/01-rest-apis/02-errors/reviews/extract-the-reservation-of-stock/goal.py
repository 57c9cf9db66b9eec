import json


def reached(lab, responses):
    shelf = 5
    for response in responses:
        if response.status == 201:
            shelf -= response.json()["quantity"]
        elif response.status == 409 and json.loads(response.request_body)["quantity"] <= shelf:
            return f"With {shelf} on the shelf, the shop responded “{response.json()['detail']}”."
    return None
