"""What a parcel costs, as a function on AWS Lambda."""

import json
import os
from urllib.request import urlopen

SHOP = os.environ["SHOP_URL"]

# Euros per kilogram.
RATES = {"AT": 3, "CH": 5, "DE": 2}

# The weights of the items in the parcel, in kilograms.
# Lambda sends us one request at a time, so there is only one parcel.
parcel: list[int] = []


def handler(event: dict, context: object) -> dict:
    """AWS Lambda calls this for each request."""
    country = event["queryStringParameters"]["to"]
    items = json.loads(event["body"])["items"]

    if country not in RATES:
        answer = {"error": f"we do not ship to {country}"}
        return {"statusCode": 404, "body": json.dumps(answer)}

    parcel.clear()
    for item in items:
        parcel.append(weigh(item))
    if sum(parcel) > 10:
        answer = {"error": f"{sum(parcel)} kg is too heavy"}
        return {"statusCode": 422, "body": json.dumps(answer)}

    answer = {"euros": RATES[country] * sum(parcel)}
    return {"statusCode": 200, "body": json.dumps(answer)}


def weigh(item: str) -> int:
    """Ask the shop how many kilograms an item weighs."""
    with urlopen(f"{SHOP}/products/{item}", timeout=5) as response:
        return json.load(response)["kilograms"]
