def reached(lab, responses):
    lab.sleep(60)
    response = lab.get("http://orders:8001/products/cup/similar")
    if response.status == 503:
        return f"After a minute without any request, the next customer was told “{response.json()['detail']}”."
    return None
