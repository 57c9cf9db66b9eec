"""Whether changes to the ConfigMap and the Secret reach the customers, and who else gets to see the key."""

import base64
import json

import pytest

ORDERS = "http://orders:8001/orders"
KEYS = "http://payments:8002/keys"
FIRST_KEY = "pay-old-4f9c2a"

FROM_CONFIG_MAP = (
    "Take both settings from the ConfigMap `orders`, and remove them from `env`: an entry there overrides `envFrom`."
)
FROM_SECRET = "Orders must get its key from the entry `key` of the Secret `payments`, and from nowhere else."


@pytest.mark.points(3)
@pytest.mark.hint(FROM_CONFIG_MAP)
def test_settings(lab, draw):
    """After a restart, orders uses the settings in the ConfigMap"""
    wait_for_shop(lab)
    lab.hint("Keep the values as they were: `CURRENCY: EUR` and `DELIVERY: \"5\"`.")
    expect_bill(lab, 50, "EUR", "nothing had been changed")
    currency, delivery = draw.choice(("CHF", "CZK", "DKK", "GBP", "NOK", "PLN", "SEK", "USD")), draw.integer(6, 99)
    change(lab, "ConfigMap", "orders", {"CURRENCY": currency, "DELIVERY": str(delivery)})
    restart(lab)
    lab.hint(FROM_CONFIG_MAP)
    expect_bill(lab, 45 + delivery, currency, f"the ConfigMap said {currency} and {delivery}, and the pods had been replaced")


@pytest.mark.points(4)
@pytest.mark.hint(FROM_SECRET)
def test_secret(lab, draw):
    """The key comes from the Secret, and appears nowhere else"""
    wait_for_shop(lab)
    lab.hint("Keep the key only in the Secret. Many more people may read Deployments and ConfigMaps.")
    for kind in ("deployments", "configmaps"):
        shown = lab.kubectl(f"get {kind} -o json").stdout
        exposed = FIRST_KEY in shown or encoded(FIRST_KEY) in shown
        assert not exposed, f"`kubectl get {kind} -o json` shows the key, expected it only in the Secret"

    key = new_key(draw)
    dashboard(lab, "PUT", key)
    change(lab, "Secret", "payments", {"key": encoded(key)})
    restart(lab)
    dashboard(lab, "DELETE", FIRST_KEY)
    lab.hint(FROM_SECRET)
    expect_orders(lab.burst(ORDERS, method="POST", times=4), "the Secret had a new key, and the pods had been replaced")

    dashboard(lab, "DELETE", key)
    lab.hint("If payments rejects the key, the order has not been paid for. Keep returning 502.")
    response = lab.post(ORDERS)
    assert response.status == 502, f"payments rejected the key, and POST /orders got {response.summary}, expected 502"
    expect_no_leak(lab, FIRST_KEY, key)


@pytest.mark.points(5)
def test_rotation(lab, draw):
    """Every rotation reaches the running pods within two minutes, and no order fails"""
    wait_for_shop(lab)
    start, old = lab.now, FIRST_KEY
    for number, ending in ((1, ""), (2, "\n")):
        key = new_key(draw)
        dashboard(lab, "PUT", key)
        change(lab, "Secret", "payments", {"key": encoded(key + ending)})
        meanwhile = lab.load(ORDERS, method="POST", every=4, for_=120)
        dashboard(lab, "DELETE", old)
        afterwards = lab.load(ORDERS, method="POST", every=0.5, for_=5)
        if ending and not all(response.ok for response in meanwhile):
            lab.hint("This key ended in a newline, which is not allowed in a header. Call `strip()` on what you read.")
        else:
            lab.hint(why_stale(lab))
        expect_orders(meanwhile, f"rotation {number} had changed the Secret, and both keys were valid")
        expect_orders(afterwards, f"rotation {number} had changed the Secret, and revoked the old key 120 s later")
        expect_no_leak(lab, old, key)
        old = key
    lab.hint("The pods must pick up the key while they run. Read the mounted file for every charge.")
    exits = lab.events("process.exit", process="orders", since=start)
    assert not exits, f"during the rotations, a container of orders ended {len(exits)} times, expected no restart"


def new_key(draw):
    return draw.id(f"pay-{draw.word()}-")


def why_stale(lab):
    pod = lab.kubectl("get deployment orders -o json").json()["spec"]["template"]["spec"]
    mounts = pod["containers"][0].get("volumeMounts", [])
    if not mounts:
        return "A process keeps the variables that it started with. Mount the Secret as a volume, and read the file."
    if any("subPath" in mount for mount in mounts):
        return "A file that is mounted with `subPath` is never updated. Mount the whole Secret as a folder."
    if any(variable["name"] == "PAYMENTS_KEY" for variable in pod["containers"][0].get("env", [])):
        return "The variable `PAYMENTS_KEY` never changes. Remove it, and read the mounted file for every charge."
    return (
        "The file changes within 90 s, but orders still sent the old key after that. Read the file for every charge. "
        "If you keep a copy, refresh it every few seconds, or after a 401, and then retry the charge."
    )


def wait_for_shop(lab):
    lab.sleep(3)
    lab.hint(f"Orders needs both settings, and the key `{FIRST_KEY}`. Its log says what went wrong.")
    expect_orders([lab.post(ORDERS)], "nothing had been changed")


def change(lab, kind, name, data):
    """Applies the object with these entries changed, and the learner's others as they are."""
    lab.hint(f"Define a {kind} called `{name}` in k8s/config.yaml.")
    found = lab.kubectl(f"get {kind.lower()} {name} -o json", check=False)
    assert found.ok, f"the cluster has no {kind} called {name}, expected one"
    before = found.json().get("data", {})
    lab.hint(f"The {kind} needs these entries: {', '.join(f'`{entry}`' for entry in data)}.")
    assert data.keys() <= before.keys(), f"the {kind} {name} has the entries {list(before)}, expected {list(data)}"
    manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, "data": before | data}
    lab.hint(f"Others must be able to change the {kind}, so do not make it `immutable`.")
    lab.kubectl("apply -f k8s/check/change.yaml", files={"k8s/check/change.yaml": json.dumps(manifest)})


def restart(lab):
    lab.hint("New pods must start with whatever values the ConfigMap and the Secret have.")
    lab.kubectl("rollout restart deployment/orders")
    lab.kubectl("rollout status deployment/orders --timeout=120s")
    lab.sleep(5)


def dashboard(lab, method, key):
    lab.hint("Payments belongs to another company. Undo your changes to it.")
    response = lab.request(method, f"{KEYS}/{key}")
    assert response.status == 204, f"{method} /keys/… at payments got {response.summary}, expected 204"


def expect_bill(lab, total, currency, when):
    for response in lab.burst(ORDERS, method="POST", times=4):
        expect_orders([response], when)
        billed = f"{response.json().get('total')} {response.json().get('currency')}"
        assert billed == f"{total} {currency}", f"{when}, but POST /orders billed {billed}, expected {total} {currency}"


def expect_orders(responses, when):
    for response in responses:
        assert response.status == 201, f"{when}, but POST /orders got {response.summary}, expected 201"


def expect_no_leak(lab, *keys):
    lab.hint("Never put a key in a log entry or a response, not even when it changes or a charge fails.")
    lab.assert_no_leak(*keys)
    log = lab.logs("orders")
    assert not any(key in log for key in keys), "the log of orders contains the key, expected it only in the Secret"


def encoded(text):
    return base64.b64encode(text.encode()).decode()
