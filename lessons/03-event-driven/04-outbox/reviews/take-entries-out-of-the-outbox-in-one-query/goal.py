def reached(lab, responses):
    if not any(response.status == 201 for response in responses):
        return None
    for service in ["orders", "shipping"]:
        if not lab.running(service):
            lab.restart(service)
        lab.wait_ready(service, within=30)
    if not lab.wait(lambda: lab.get("http://shipping:8002/parcels").json()["parcels"], within=60, every=5):
        return "Order o-1 was accepted. The lab brought everything back and waited a minute, but there is no parcel."
    return None
