"""Which pods answer behind each Service, before and after pods are lost."""

import pytest

URLS = {"orders": "http://orders:8001", "payments": "http://payments", "sandbox": "http://sandbox:8002"}
REPLICAS = {"orders": 3, "payments": 2}
ORDER = {"item": "teapot", "card": "visa"}
SANDBOX_LABELS = {"app": "payments", "env": "sandbox"}
# Enough connections to reach each of four pods, except once in 100,000 times.
TIMES = 45
# Seconds until lost pods have to be replaced.
PATIENCE = 15

REACH = {
    "orders": "The Service orders needs `port: 8001`, `targetPort: 8001`, and a selector that matches the labels in the pod template.",
    "payments": (
        "Callers use `http://payments`, so the Service is called payments, with `port: 80`. Its `targetPort` is where "
        "uvicorn listens, and its selector must match the labels in the pod template."
    ),
    "sandbox": "The sandbox has to keep working. Give your own objects other names.",
}
APART = "A Service selects every pod that has all the labels of its selector. Add a label that only your live pods have, to both."
COPIED = "Your own pods behave like the sandbox. Remove the variable `MODE` from their template."
MANAGE = "Only a Deployment replaces its pods. Move the pod into the `template` of one, and leave no `kind: Pod` in the file."


@pytest.mark.points(2)
def test_orders_replicas(lab):
    """Three pods of orders share the requests"""
    expect_pods(lab, "orders", "nothing had failed")


@pytest.mark.points(2)
def test_orders_heals(lab):
    """Pods of orders come back after a crash or a deletion"""
    expect_healing(lab, "orders")


@pytest.mark.points(2)
def test_payments(lab):
    """Two pods of payments answer at http://payments, and come back too"""
    expect_healing(lab, "payments")


@pytest.mark.points(3)
def test_customers(lab):
    """Every order is charged by a live pod, and testers reach only the sandbox"""
    expect_orders(lab, "nothing had failed")
    strangers = [pod for pod, service in pods_behind(lab, "payments").items() if service != "payments"]
    lab.hint(APART)
    assert not strangers, f"a request to http://payments reached {strangers[0]}, expected only live pods of payments"
    strangers = [pod for pod, service in pods_behind(lab, "sandbox").items() if service != "sandbox"]
    lab.hint("Your pods have the labels that the sandbox's Service selects. Give `env` another value.")
    assert not strangers, f"a tester's request to the sandbox reached {strangers[0]}, which charges real cards, expected only the sandbox"
    lab.hint("Add your second label to the Deployment's `matchLabels` too. Otherwise `kubectl logs deployment/payments` may show the sandbox.")
    for deployment in lab.kubectl("get deployments -o json").json()["items"]:
        name = deployment["metadata"]["name"]
        overlaps = name != "sandbox" and matches(deployment["spec"]["selector"], SANDBOX_LABELS)
        assert not overlaps, f"the selector of the Deployment {name} also matches the sandbox's pod, expected only its own pods"
    delete(lab, own_pods(lab, "payments"))
    lab.hint("A pod's name and address do not last. Let orders call the Service, and let a Deployment replace the pods.")
    expect_orders(lab, f"the pods of payments had been deleted {PATIENCE} s before", hint=False)


@pytest.mark.points(1)
def test_exposure(lab):
    """Orders is open to the internet, and payments is not"""
    services = {one["metadata"]["name"]: one["spec"] for one in lab.kubectl("get services -o json").json()["items"]}
    lab.hint("Keep `type: LoadBalancer` in the Service orders, or customers cannot reach the shop.")
    kind = services.get("orders", {}).get("type", "missing")
    assert kind == "LoadBalancer", f"the Service orders is {kind}, expected LoadBalancer"
    lab.hint(REACH["payments"])
    assert "payments" in services, "there is no Service payments, expected one"
    private = set(own_pods(lab, "payments"))
    lab.hint("Anyone could charge a card. Leave `type` out of the Service, so that only the cluster can reach it.")
    for name, spec in services.items():
        if name == "payments" or private & set(endpoints(lab, name)):
            assert spec["type"] == "ClusterIP", f"the Service {name} opens payments to the outside as a {spec['type']}, expected ClusterIP"


def expect_healing(lab, name):
    first = expect_pods(lab, name, "nothing had failed", count=False)
    lab.crash(first[0])
    lab.sleep(PATIENCE)
    expect_pods(lab, name, f"{first[0]} had crashed {PATIENCE} s before", count=False)
    delete(lab, own_pods(lab, name))
    lab.hint(MANAGE)
    expect_pods(lab, name, f"all its pods had been deleted {PATIENCE} s before", hint=False)
    lab.hint(f"Use `kind: Deployment`, and call it {name}.")
    lab.kubectl(f"scale deployment/{name} --replicas=1")
    lab.sleep(PATIENCE)
    left = own_pods(lab, name)
    lab.hint(f"All pods of {name} have to belong to that one Deployment.")
    assert len(left) == 1, f"deployment/{name} was scaled to 1, and {len(left)} pods answered, expected 1"


def expect_pods(lab, name, story, count=True, hint=True):
    pods = own_pods(lab, name, story, hint)
    lab.hint("Remove `clusterIP: None`. Without an address of its own, a Service leaves the choice of a pod to each caller.")
    address = lab.kubectl(f"get service {name} -o json").json()["spec"].get("clusterIP")
    assert address != "None", f"the Service {name} has no address, expected one that lasts"
    lab.hint(f"Run {name} as a Deployment with `replicas: {REPLICAS[name]}`, and leave no `kind: Pod` in the file.")
    assert pods, f"{story}, and no pod of {name} answered at {URLS[name]}, expected {REPLICAS[name]}"
    if count:
        assert len(pods) == REPLICAS[name], f"{story}, and the pods that answered {TIMES} requests were: {', '.join(pods)}; expected {REPLICAS[name]} pods"
    return pods


def expect_orders(lab, story, hint=True):
    unreachable = selects_orders(lab) or f"Keep `PAYMENTS_URL` in the pod template of orders. {REACH['payments']}"
    for response in lab.burst(f"{URLS['orders']}/orders", times=20, method="POST", json=ORDER):
        if hint:
            lab.hint(unreachable if response.status != 402 else APART if "sandbox-" in response.text else COPIED)
        assert response.status == 201, f"{story}, and POST /orders got {response.summary}, expected 201"


def delete(lab, pods):
    lab.kubectl(["delete", "pod", *pods, "--wait=false"])
    lab.sleep(PATIENCE)


def own_pods(lab, name, story="nothing had failed", hint=True):
    """The pods behind a Service that run the service of that name. A sandbox among them is left to `test_customers`."""
    pods = pods_behind(lab, name, story, hint)
    for pod, service in pods.items():
        if service not in (name, "sandbox"):
            lab.hint(f"Check the `image` of {name}, and that its Service selects no other pods.")
        assert service in (name, "sandbox"), f"a request to {URLS[name]} reached {pod}, which runs {service}, expected {name}"
        is_copy = service == "sandbox" and not pod.startswith("sandbox-")
        if is_copy:
            lab.hint(COPIED)
        assert not is_copy, f"{pod} runs in sandbox mode, expected it to accept real cards"
    return sorted(pod for pod, service in pods.items() if service == name)


def pods_behind(lab, name, story="nothing had failed", hint=True):
    if hint:
        lab.hint((name == "payments" and selects_orders(lab)) or REACH[name])
    responses = lab.burst(f"{URLS[name]}/pod", times=TIMES, timeout=2)
    for response in responses:
        assert response.status == 200, f"{story}, and GET {URLS[name]}/pod got {response.summary}, expected 200"
    return {body["pod"]: body["service"] for body in (response.json() for response in responses)}


def endpoints(lab, name):
    return {event.service: event.pods for event in lab.events("cluster.endpoints")}.get(name, [])


def selects_orders(lab):
    """A hint if pods of orders are behind the Service payments. They refuse its connections, which looks like a wrong port."""
    for pod in endpoints(lab, "payments"):
        if pod.startswith("orders"):
            return f"The Service payments also selects {pod}. Its selector needs a label that the pods of orders do not have."
    return None


def matches(selector, labels):
    rules = [{"key": key, "operator": "In", "values": [value]} for key, value in selector.get("matchLabels", {}).items()]
    for rule in rules + selector.get("matchExpressions", []):
        found = labels.get(rule["key"]) in rule["values"] if rule["operator"] in ("In", "NotIn") else rule["key"] in labels
        if found != (rule["operator"] in ("In", "Exists")):
            return False
    return True
