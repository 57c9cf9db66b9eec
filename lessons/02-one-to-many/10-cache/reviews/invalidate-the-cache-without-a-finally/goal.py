def reached(lab, responses):
    # A change that is under way takes 1 s.
    lab.sleep(1.5)
    shown = lab.get("http://orders:8001/products/teapot").json()["price"]
    real = lab.get("http://catalogue:8002/products/teapot").json()["price"]
    if shown != real:
        return f"The change is over and the catalogue says {real}, but the shop still shows {shown}."
    return None
