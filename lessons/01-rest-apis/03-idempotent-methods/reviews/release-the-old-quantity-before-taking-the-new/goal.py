def reached(lab, responses):
    orders = lab.get("http://orders:8001/orders").json()["orders"]
    sold = sum(order["quantity"] for order in orders if order["item"] == "teapot")
    if sold > 6:
        return f"The shop has sold {sold} teapots, and only 6 exist."
    return None
