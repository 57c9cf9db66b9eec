"""What a parcel costs. Nothing in this file depends on a cloud."""

import json
import os
from urllib.request import urlopen

SHOP = os.environ["SHOP_URL"]

# Euros per kilogram.
RATES = {"AT": 3, "CH": 5, "DE": 2, "FR": 4}


def respond(country: str, items: list[str]) -> tuple[int, dict]:
    """Return an HTTP status and body."""
    if country not in RATES:
        return 404, {"error": f"we do not ship to {country}"}
    kilograms = sum(weigh(item) for item in items)
    if kilograms > 10:
        return 422, {"error": f"{kilograms} kg is too heavy"}
    return 200, {"euros": RATES[country] * kilograms}


def weigh(item: str) -> int:
    """Ask the shop how many kilograms an item weighs."""
    with urlopen(f"{SHOP}/products/{item}", timeout=5) as response:
        return json.load(response)["kilograms"]
