def reached(lab, responses):
    worth = 45 * sum(response.status == 201 for response in responses)

    def owed():
        return lab.get("http://billing:8002/accounts/c-1").json()["owed"]

    if not lab.wait(lambda: owed() >= worth, within=60, every=5):
        return f"You ordered for {worth}. A minute later, with every fault cleared, you owe {owed()}."
    return None
