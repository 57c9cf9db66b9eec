"""Which pods of orders are restarted, and what customers get meanwhile."""

import pytest

ORDERS = "http://orders:8001"
PRODUCTS, STOCK = f"{ORDERS}/products", f"{ORDERS}/stock/teapot"
PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
TO_WAREHOUSE = {"from_": "orders", "to": "warehouse"}
EXPORT_SECONDS = 8

SHALLOW = "A restart cannot repair the warehouse. Point the liveness probe at an endpoint that calls no other service."
STARTUP = (
    "The kubelet gave up on a pod that was still starting. Add a startup probe whose `periodSeconds` times "
    "`failureThreshold` is well over 60."
)
NOT_READY = "No pod responded. Check the path and the port of each probe, and run the probes every 2 s."
UNDO = "Undo your changes to the existing endpoints and to `lifespan`. Orders needs only one new endpoint."


@pytest.mark.points(4)
@pytest.mark.hint(SHALLOW)
def test_warehouse_outage(lab):
    """While the warehouse fails, no pod restarts, and the products stay on show"""
    wait_for_shop(lab)
    for way, fault, settings in (
        ("was down", "down", {}),
        ("returned 500", "http_abort", {"httpStatus": 500}),
        ("took 10 s to respond", "http_delay", {"fixedDelay": 10_000}),
    ):
        start, when = lab.now, f"while the warehouse {way}"
        with lab.fault(fault, **settings, **TO_WAREHOUSE):
            responses = lab.load(PRODUCTS, every=2, for_=46)
            stock = lab.get(STOCK)
        lab.hint(SHALLOW)
        expect_no_restart(lab, start, when)
        if all(response.status for response in responses):
            lab.hint(UNDO)
        else:
            lab.hint(
                "All pods share the warehouse, so they all left the Service. The readiness probe must not ask it "
                "either."
            )
        expect_products(responses, when)
        lab.hint(UNDO)
        assert stock.status == 503, f"{when}, GET /stock/teapot got {stock.summary}, expected 503"
        stock = lab.get(STOCK)
        assert stock.ok, f"after the warehouse had recovered, GET /stock/teapot got {stock.summary}, expected 200"


@pytest.mark.points(3)
@pytest.mark.hint("Make the liveness probe more patient: its failures must span more than 10 s before it gives up.")
def test_short_pause(lab):
    """A pod that pauses for 10 s is not restarted"""
    wait_for_shop(lab)
    lab.sleep(15)
    # The pauses begin at different points between two probes.
    for _ in range(4):
        start = lab.now
        response = lab.post(f"{ORDERS}/freeze?seconds=10")
        lab.sleep(10)
        lab.hint("Make the liveness probe more patient: its failures must span more than 10 s before it gives up.")
        expect_no_restart(lab, start, "after a pause of 10 s")
        lab.hint(UNDO)
        assert response.ok and response.elapsed >= 10, (
            f"POST /freeze?seconds=10 got {response.summary} after {response.elapsed:.1f} s, expected 200 after 10 s"
        )
        lab.hint("A pod must get requests again soon after it recovers. Run the readiness probe every 2 s.")
        assert len(endpoints(lab)) == 3, f"10 s after a pause, {len(endpoints(lab))} pods were in the Service, expected 3"
        lab.sleep(1.3)


@pytest.mark.points(4)
def test_frozen_pod(lab):
    """A frozen pod loses its traffic within 10 s, and is restarted within 45 s"""
    wait_for_shop(lab)
    start = lab.now
    frozen = lab.post(f"{ORDERS}/freeze?seconds=3600", timeout=10)
    lab.hint(UNDO)
    assert frozen.status == 0, f"POST /freeze?seconds=3600 got {frozen.status}, expected that the pod freezes"

    responses = lab.load(PRODUCTS, every=0.25, for_=34, timeout=1)
    lab.sleep(max(0, start + 45 - lab.now))
    lab.hint(
        "Customers were sent to a pod that could not serve them. Add a readiness probe with `httpGet`, which gives up "
        "after a few seconds."
    )
    expect_products(responses, "from 10 s after a pod had frozen")

    container = lab.kubectl("get deployment orders -o json").json()["spec"]["template"]["spec"]["containers"][0]
    if container.get("livenessProbe", {}).get("initialDelaySeconds", 0) > 20:
        lab.hint("During `initialDelaySeconds`, nothing watches a pod that started quickly. Use a startup probe instead.")
    else:
        lab.hint(
            "Only a liveness probe restarts a frozen process, and it needs `httpGet`: the port stays open. Its failures "
            "and the 5 s that the process gets to exit must fit into 45 s."
        )
    assert restarts(lab, start), "45 s after a pod had frozen, its container had not been restarted"
    lab.hint("A pod must get requests soon after it has started. Run the startup and readiness probes every 2 s.")
    assert lab.wait(lambda: len(endpoints(lab)) == 3, within=20, every=1), (
        "20 s after the restart, the pod was not back in the Service"
    )


@pytest.mark.points(4)
@pytest.mark.hint(STARTUP)
def test_slow_start(lab):
    """A pod may take 60 s to start, but not for ever, and gets no requests meanwhile"""
    wait_for_shop(lab)
    start = lab.now
    with lab.fault("http_delay", fixedDelay=(60 - EXPORT_SECONDS) * 1000, path="/products", **TO_WAREHOUSE):
        lab.kubectl("scale deployment/orders --replicas=4")
        responses = lab.load(PRODUCTS, every=0.5, for_=58)
        early = len(endpoints(lab)) > 3
        responses += lab.load(PRODUCTS, every=1, for_=14)
        lab.sleep(max(0, start + 72 - lab.now))
    lab.hint(STARTUP)
    expect_no_restart(lab, start, "while a new pod was taking 60 s to load the products")
    lab.hint("A pod counts as ready as soon as it runs, unless a probe says otherwise. Add a readiness probe.")
    expect_products(responses, "while a new pod was starting")
    lab.hint(UNDO)
    assert not early, "a new pod joined the Service before the warehouse had sent it the products"
    lab.hint("A pod must get requests soon after it has started. Run the startup and readiness probes every 2 s.")
    assert len(endpoints(lab)) == 4, "10 s after a new pod had loaded the products, it was not yet in the Service"

    start = lab.now
    with lab.fault("http_delay", fixedDelay=3_600_000, path="/products", **TO_WAREHOUSE):
        lab.kubectl("scale deployment/orders --replicas=5")
        restarted = lab.wait(lambda: restarts(lab, start), within=150, every=5)
    lab.hint("A start can hang too. Let the startup probe give up after about 90 s.")
    assert restarted, "a new pod's start hung, and 150 s later its container had not been restarted"


def wait_for_shop(lab):
    """Without a readiness probe, the pods count as ready long before they listen."""
    lab.hint("Keep `replicas: 3`.")
    replicas = lab.kubectl("get deployment orders -o json").json()["spec"]["replicas"]
    assert replicas == 3, f"orders has `replicas: {replicas}`, expected 3"
    lab.sleep(max(0, EXPORT_SECONDS + 7 - lab.now))
    restarted, response = restarts(lab, 0), lab.get(PRODUCTS)
    hint = STARTUP if restarted else UNDO if response.status else NOT_READY
    lab.hint(hint, when=not response.ok or response.json() != PRICES)
    expect_products([response], f"{lab.now:.0f} s after the cluster had started")


def endpoints(lab):
    return [event.pods for event in lab.events("cluster.endpoints") if event.service == "orders"][-1]


def restarts(lab, since):
    """The pods of orders whose container has started again since then."""
    starts = lab.events("process.start", since=since)
    return {event.process for event in starts if event.service == "orders" and event.generation > 1}


def expect_no_restart(lab, since, when):
    killed = {event.process for event in lab.events("process.exit", process="orders", since=since)}
    assert not killed, f"{when}, the kubelet restarted {len(killed)} of the pods of orders, expected no restart"


def expect_products(responses, when):
    failed = [response for response in responses if not response.ok or response.json() != PRICES]
    if failed:
        response = failed[0]
        assert not failed, (
            f"{when}, {len(failed)} of {len(responses)} requests failed. The first GET /products to fail got "
            f"{response.summary}, expected 200 with the three products"
        )
