"""The service must quote what each model predicted in the framework that trained it."""

import pytest
from recorded import PRICES

QUOTES = "http://orders:8001/quotes"
MODEL = "http://orders:8001/model"
# Half a cent for the rounding, and a little for the arithmetic.
CLOSE = 0.0051
NO_DETAILS = "Tell the caller what is wrong, but keep exceptions and tracebacks to yourself."


@pytest.mark.points(3)
@pytest.mark.hint('For each entry of `preparation["numbers"]`, subtract its `mean`, and then divide by its `std`.')
def test_same_as_training(lab, draw):
    """The quotes are what PyTorch and TensorFlow predicted"""
    expect_prices(lab, draw, "pytorch")
    switch(lab, "tensorflow")
    expect_prices(lab, draw, "tensorflow")


@pytest.mark.points(3)
def test_retrained_model(lab, draw):
    """A retrained model gets its own preparation"""
    lab.hint(
        "Each model has its own means, order of columns and list of services. Read them all from its "
        "`preparation`, and do not keep those of an earlier model."
    )
    parcel = parcel_of(draw.choice(PRICES["pytorch"]))
    lab.post(QUOTES, json=parcel)
    for name in ("december", "pytorch"):
        switch(lab, name)
        expect_prices(lab, draw, name)


@pytest.mark.points(2)
def test_unknown_service(lab, draw):
    """A service that the model has never seen is rejected"""
    parcel = parcel_of(draw.choice(PRICES["pytorch"]))
    lab.hint('An unknown service becomes a row of zeros. Return a 422 unless it is in `preparation["services"]`.')
    for name, known in (("pytorch", False), ("december", True), ("tensorflow", False)):
        switch(lab, name)
        for service in ("overnight", draw.word(), "Express", "stand", ""):
            expected = 200 if known and service == "overnight" else 422
            response = lab.post(QUOTES, json=parcel | {"service": service})
            assert response.status == expected, (
                f'the model was {name}, and a quote for the service "{service}" got {response.summary}, '
                f"expected {expected}"
            )
    lab.hint(NO_DETAILS)
    lab.assert_no_leak()


@pytest.mark.points(4)
def test_skewed_model(lab, draw):
    """A model that fails its own examples is never served"""
    switch(lab, "tensorflow")
    for name in ("capped", "rounded", "capped"):
        lab.hint(
            "Predict every one of the new model's examples. Return a 409 if any is more than a cent too high or too "
            "low."
        )
        response = lab.put(MODEL, json={"name": name})
        assert response.status == 409, (
            f"{name}.onnx was trained with another preparation, and PUT /model got {response.summary}, expected 409"
        )
        lab.hint("Test the new model before you assign it to `app.state.model`, and leave the old one in place.")
        served = lab.get(MODEL).json()["name"]
        assert served == "tensorflow", f"{name} was rejected, and the model is now {served}, expected tensorflow"
        expect_prices(lab, draw, "tensorflow", each=1)
    for name in ("december", "pytorch"):
        switch(lab, name)
    lab.hint(NO_DETAILS)
    lab.assert_no_leak()


def switch(lab, name):
    response = lab.put(MODEL, json={"name": name})
    if response.status == 409:
        lab.hint(
            "This model is sound. Either `prepare` differs from the training, or your test is too strict: two "
            "runtimes differ in the last digits, so allow a cent."
        )
    assert response.status == 200, f"PUT /model with the name {name} got {response.summary}, expected 200"


def parcel_of(row):
    return dict(zip(("weight_kg", "distance_km", "service"), row))


def expect_prices(lab, draw, name, each=2):
    """Compare the quotes for parcels of each service with the recorded predictions."""
    framework = "TensorFlow" if name == "tensorflow" else "PyTorch"
    for service in sorted({row[2] for row in PRICES[name]}):
        for row in draw.sample([row for row in PRICES[name] if row[2] == service], each):
            what = f"the model was {name}, and the quote for {row[0]} kg, {row[1]} km, {service}"
            response = lab.post(QUOTES, json=parcel_of(row))
            assert response.status == 200, f"{what} got {response.summary}, expected 200"
            price = response.json().get("price")
            assert isinstance(price, (int, float)) and abs(price - row[3]) <= CLOSE, (
                f"{what} was {price}, expected {row[3]:.2f}, as {framework} predicted"
            )
