"""How many pods shipping has as the traffic changes, and what the shop's customers get."""

import pytest

SHOP = "http://shop:8000"
SHIPPING = "http://shipping:8003"
QUIET, SALE = 1, 6
# The seconds between two measurements of the autoscaler.
PERIOD = 15
# The seconds that 20 ms of CPU time take under a limit of 50m.
QUOTE_TIME = 0.4

TOO_MANY = (
    "Utilisation is a percentage of the request, so a small request makes a nearly idle pod look busy. Request 50m, "
    "aim for 50%, and set `minReplicas: 2`."
)
TOO_FEW = (
    "The autoscaler needs the Deployment's name in `scaleTargetRef`, `maxReplicas: 5`, and a target well below what a "
    "throttled pod uses, such as 50% of 50m. A stabilisation window belongs under `scaleDown`, because under "
    "`scaleUp` it delays the new pods. Leave the work of a quote as it is."
)
RECYCLE = (
    "The shop's connections stay with the pods that accepted them. Have shipping send `Connection: close` with about "
    "one response in five. An idle timeout does not help, because these connections are never idle."
)


@pytest.mark.points(2)
@pytest.mark.hint(TOO_MANY)
def test_quiet_day(lab):
    """On a quiet day, two small pods serve everybody"""
    lab.hint("Leave the CPU limit at 50m. Change only the request.")
    limit = deployment(lab)["spec"]["template"]["spec"]["containers"][0].get("resources", {}).get("limits", {}).get("cpu")
    assert limit in ("50m", "0.05"), f"the CPU limit of shipping was {limit or 'missing'}, expected 50m"
    autoscalers = lab.kubectl("get hpa -o json").json()["items"]
    lab.hint("Write a HorizontalPodAutoscaler for shipping in k8s/autoscaler.yaml, with `maxReplicas: 5`.")
    assert autoscalers, "the cluster had no HorizontalPodAutoscaler, expected one for shipping"
    for autoscaler in autoscalers:
        most = autoscaler["spec"]["maxReplicas"]
        assert most <= 5, f"the autoscaler may create {most} pods, expected at most 5"
    lab.sleep(15)
    for _ in range(4):
        lab.sleep(15)
        pods = wanted(lab)
        lab.hint(TOO_MANY if pods > 2 else "Set `minReplicas: 2`, and name the Deployment in `scaleTargetRef`.")
        assert pods == 2, f"after {lab.now:.0f} s with one customer a second, shipping had {counted(pods)}, expected 2"
        lab.hint("Shipping must return its quotes as before. Look for an error in its log.")
        failed = report(lab)["failed"]
        assert failed == 0, f"on a quiet day, {failed} of the shop's customers got no quote, expected none"
    quote = lab.get(f"{SHIPPING}/quotes/12")
    assert quote.status == 200, f"GET /quotes/12 got {quote.status or quote.error}, expected 200"
    assert quote.json().get("price") == 6, f"the body was {quote.text}, expected {{'price': 6}} in it"
    lab.hint("Leave the work of a quote as it is. It stands in for a search that you can neither shorten nor cache.")
    # A quote may queue behind one of the shop's, so the fastest of several counts.
    fastest = min(lab.get(f"{SHIPPING}/quotes/12").elapsed for _ in range(5))
    assert fastest >= 0.9 * QUOTE_TIME, f"a quote took only {fastest:.2f} s, expected about {QUOTE_TIME} s, as before"


@pytest.mark.points(4)
@pytest.mark.hint(TOO_FEW)
def test_scales_out(lab):
    """A sale adds pods, and applying the manifests does not take them away"""
    start_sale(lab)
    lab.hint("Remove `replicas` from the Deployment's manifest. The autoscaler owns that number now.")
    before = wanted(lab)
    lab.kubectl("apply -f k8s")
    after = wanted(lab)
    assert after == before, f"during the sale, `kubectl apply -f k8s` took shipping from {before} to {counted(after)}"


@pytest.mark.points(6)
@pytest.mark.hint(RECYCLE)
def test_sale(lab):
    """The new pods share the work, and the customers are served"""
    began = start_sale(lab)
    lab.sleep(began + 60 - lab.now)
    since = lab.now
    lab.sleep(20)
    seen = report(lab)
    total = seen["served"] + seen["failed"]
    busy = len(seen["by_pod"])
    lab.hint(RECYCLE, when=busy < 4)
    assert seen["failed"] <= 0.05 * total, (
        f"a minute into the sale, {seen['failed']} of {total} customers got no quote, expected at most 5%. "
        f"Shipping had {counted(wanted(lab))}, of which {len(seen['by_pod'])} served them"
    )
    assert busy >= 4, f"a minute into the sale, the quotes came from {counted(busy)}, expected at least 4"

    lab.hint("Leave the shop as it is. Shipping must end the connections itself, with `Connection: close`.")
    responses = lab.events("http.response", from_="shop", to="shipping")
    assert any(map(closes, responses)), "no response of shipping asked the shop to reconnect, expected some to"
    lab.hint("Close the connection after only some of the responses, such as one in five.")
    requests = lab.events("http.request", from_="shop", to="shipping", since=since)
    connections = len({request.conn for request in requests})
    assert len(requests) >= 2 * connections, (
        f"{len(requests)} requests used {connections} connections, expected at least two requests for each connection"
    )


@pytest.mark.points(3)
def test_scales_in(lab):
    """The pods outlast a lull, and go when the sale is over"""
    start_sale(lab)
    # The hardest lull begins just before the autoscaler measures, because it then sees the drop soonest.
    lab.sleep(2 * PERIOD - lab.now % PERIOD - 2)
    set_traffic(lab, QUIET)
    ended = lab.now
    lab.hint("The stabilisation window for scaling down must outlast a lull. Use 60 s.")
    lab.sleep(40)
    pods = wanted(lab)
    assert pods >= 4, f"after a lull of 40 s, shipping was down to {counted(pods)}, expected at least 4"

    while wanted(lab) > 2 and lab.now < ended + 180:
        expect_no_failures(lab, min(5, ended + 180 - lab.now))
    pods = wanted(lab)
    if pods > 2:
        lab.hint(
            "Shorten `stabilizationWindowSeconds` under `behavior.scaleDown` to 60. Is it that short already? "
            f"{TOO_MANY}"
        )
    else:
        lab.hint("Set `minReplicas: 2`, so that one pod can fail.")
    assert pods == 2, f"{lab.now - ended:.0f} s after the sale, shipping had {counted(pods)}, expected 2 within 180 s"
    expect_no_failures(lab, 8)


def expect_no_failures(lab, seconds):
    """Watches the shop's customers, and other callers, who open new connections but cost little CPU time."""
    lab.hint("Scaling in terminates pods, as a rollout does. Keep the preStop hook, and the default grace period.")
    for response in lab.load(f"{SHIPPING}/openapi.json", every=0.25, for_=seconds):
        assert response.status, f"after the sale, GET /openapi.json got no response ({response.error}), expected one"
    failed = report(lab)["failed"]
    assert failed == 0, f"after the sale, {failed} of the shop's customers got no quote, expected none"


def start_sale(lab):
    """Starts a sale after a quiet spell, waits for the autoscaler, and returns when the sale began."""
    lab.sleep(20)
    set_traffic(lab, SALE)
    began = lab.now
    lab.hint(TOO_FEW)
    lab.wait(lambda: ready(lab) >= 4, within=60, every=3)
    pods = ready(lab)
    assert pods >= 4, f"60 s into the sale, shipping had {counted(pods)} ready, expected at least 4"
    return began


def set_traffic(lab, per_second):
    response = lab.put(f"{SHOP}/traffic", json={"per_second": per_second})
    assert response.ok, f"PUT /traffic got {response.status or response.error}, expected 200. Undo your changes to the shop"


def report(lab):
    response = lab.get(f"{SHOP}/report")
    assert response.ok, f"GET /report got {response.status or response.error}, expected 200. Undo your changes to the shop"
    return response.json()


def deployment(lab):
    return lab.kubectl("get deployment shipping -o json").json()


def wanted(lab):
    return deployment(lab)["spec"]["replicas"]


def ready(lab):
    return deployment(lab)["status"].get("readyReplicas", 0)


def closes(response):
    return any(name.lower() == "connection" and "close" in value.lower() for name, value in response.headers)


def counted(pods):
    return "1 pod" if pods == 1 else f"{pods} pods"
