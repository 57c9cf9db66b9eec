def reached(lab, responses):
    orders = {"o-1", "o-2"}
    for response in responses:
        if response.method == "DELETE":
            orders.discard(response.url.rpartition("/")[2])
        elif response.status == 201:
            order_id = response.json()["id"]
            if order_id in orders:
                return f"Nobody cancelled {order_id}, but it is gone: your new order has taken its place."
            orders.add(order_id)
    return None
