MAILS = "http://post:8002/mails"


def reached(lab, responses):
    # A full queue takes 6 s.
    lab.sleep(20)
    before = lab.get(MAILS).json()["count"]
    lab.post("http://orders:8001/orders", {"item": "cup", "mail": "mia@example.com"})
    lab.sleep(60)
    if lab.get(MAILS).json()["count"] == before:
        return "The lab cleared every fault, placed another order and waited a minute. No email was sent."
    return None
