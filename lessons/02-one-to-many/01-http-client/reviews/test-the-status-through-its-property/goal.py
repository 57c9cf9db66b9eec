def reached(lab, responses):
    for response in responses:
        if response.status == 404 and response.url.endswith("/teapot"):
            return f"With three teapots in stock, a customer was told “{response.json()['detail']}”."
    return None
