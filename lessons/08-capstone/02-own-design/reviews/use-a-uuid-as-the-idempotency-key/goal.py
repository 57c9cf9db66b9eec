def reached(lab, responses):
    charges = lab.get("http://bank:8002/charges").json()["charges"]
    if len(charges) > 1:
        return f"The bank has charged the card {len(charges)} times for the one order o-1."
    return None
