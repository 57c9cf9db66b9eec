"""What customers get while orders moves from one version to another."""

import pytest

TEAPOT = "http://orders:8001/products/teapot"
CHECKOUT = "http://orders:8001/checkout"
DEPLOY_V2, DEPLOY_V3 = (f"set image deployment/orders orders=orders:{tag}" for tag in ("v2", "v3"))
UNDO = "rollout undo deployment/orders"
NEVER_CONNECTED = ("connection refused", "no route to host")

ROLLING = "Use `type: RollingUpdate` with `maxUnavailable: 0`, so that an old pod goes only when a new one is ready."
READINESS = "A pod got requests that it could not serve. Keep the readiness probe, and have it ask `/readyz`."
PRE_STOP = (
    "A pod stopped listening while the Service was still sending it connections. Give the container a `preStop` hook "
    "that sleeps for longer than the lag of 2 s, and a grace period that outlasts the hook."
)
GRACE = (
    "The pod was killed during a checkout. The grace period starts before the hook does, so "
    "`terminationGracePeriodSeconds` must cover the hook and then a whole checkout."
)
TOO_SLOW = "Each wait adds to the rollout. The hook needs only a few seconds, and the probe should run every few seconds."


@pytest.mark.points(3)
@pytest.mark.hint(ROLLING)
def test_capacity(lab):
    """A rollout keeps three pods ready, adds at most one, and takes at most 60 s"""
    expect_version(lab, "v1", "before the rollout")
    start = lab.now
    rollout = lab.deploy(DEPLOY_V2, load=TEAPOT, every=1, within=60, after=0)
    counts = pod_counts(lab, since=start)
    fewest, most = min(ready for ready, _ in counts), max(pods for _, pods in counts)
    lab.hint(ROLLING)
    assert fewest >= 3, f"during the rollout of v2, the number of ready pods fell to {fewest}, expected at least 3"
    lab.hint("The cluster has room for one extra pod: set `maxSurge: 1`.")
    assert most <= 4, f"during the rollout of v2, orders had {most} pods that were not terminating, expected at most 4"
    lab.hint(TOO_SLOW)
    assert rollout.settled, f"the rollout of v2 was not over after 60 s: {rollout.problem}"
    expect_version(lab, "v2", "after the rollout")


@pytest.mark.points(5)
@pytest.mark.hint(PRE_STOP)
def test_nothing_is_dropped(lab):
    """No request for a product fails during a rollout or a rollback"""
    expect_version(lab, "v1", "before the rollout")
    for command, what, version in ((DEPLOY_V2, "the rollout of v2", "v2"), (UNDO, "the rollback to v1", "v1")):
        if command == UNDO:
            lab.hint("A rollback needs the previous ReplicaSet. Do not set `revisionHistoryLimit` to 0.")
        start = lab.now
        rollout = lab.deploy(command, load=TEAPOT, every=0.1, within=90, after=0)
        lab.hint(why_dropped(lab, start))
        expect_no_failures(rollout.responses, f"during {what}", "GET /products/teapot")
        lab.hint(TOO_SLOW)
        assert rollout.settled, f"{what} was not over after 90 s: {rollout.problem}"
        expect_version(lab, version, f"after {what}")


@pytest.mark.points(4)
@pytest.mark.hint(GRACE)
def test_checkouts_finish(lab):
    """No checkout is refused or cut off during a rollout"""
    expect_version(lab, "v1", "before the rollout")
    start = lab.now
    rollout = lab.deploy(DEPLOY_V2, load=CHECKOUT, method="POST", every=0.2, within=60, after=0)
    never_connected = rollout.failed and rollout.failed[0].error in NEVER_CONNECTED
    lab.hint(why_dropped(lab, start) if never_connected else GRACE)
    expect_no_failures(rollout.responses, "during the rollout of v2", "POST /checkout")
    lab.hint("The bank needs its 12 s. Undo your changes to the images, and edit only k8s/orders.yaml.")
    quickest = min(response.elapsed for response in rollout.responses)
    assert quickest >= 12, f"a checkout took {quickest:.1f} s, expected 12 s"

    # An open connection outlasts the pod's place in the Service. Calling the pod's own address has the same effect.
    pod = lab.kubectl("get pods -l app=orders -o json").json()["items"][-1]
    lab.kubectl(f"delete pod {pod['metadata']['name']} --wait=false")
    lab.sleep(0.25)
    responses = lab.load(f"http://{pod['status']['podIP']}:8001/checkout", method="POST", every=0.5, for_=40)
    lab.hint(GRACE)
    accepted = [response for response in responses if response.error not in NEVER_CONNECTED]
    expect_no_failures(accepted, "when a caller stayed with a terminating pod until SIGTERM", "POST /checkout")


@pytest.mark.points(3)
@pytest.mark.hint(READINESS)
def test_broken_version(lab):
    """A broken version reaches no customer, is reported in under 60 s, and can be undone"""
    expect_version(lab, "v1", "before the rollout")
    start = lab.now
    lab.kubectl(DEPLOY_V3)
    responses = lab.load(TEAPOT, every=0.5, for_=60)
    lab.hint(READINESS if any(response.status == 503 for response in responses) else why_dropped(lab, start))
    expect_no_failures(responses, "during the rollout of the broken v3", "GET /products/teapot")

    lab.hint("Set `progressDeadlineSeconds` in the Deployment's `spec`, beside `replicas`. Try 30.")
    stalled = [event for event in lab.events("cluster.rollout", since=start) if event.state == "stalled"]
    assert stalled, "60 s after v3 was deployed, its rollout had not been reported as failed"

    lab.hint("Leave the rollback to `kubectl rollout undo`, and edit only k8s/orders.yaml.")
    rollback = lab.deploy(UNDO, load=TEAPOT, every=0.5, within=90, after=0)
    lab.hint(
        "A rollback replaces pods as a rollout does, so it depends on the same readiness probe and `preStop` hook."
    )
    expect_no_failures(rollback.responses, "during the rollback from v3", "GET /products/teapot")
    expect_version(lab, "v1", "after the rollback")

    lab.hint("The deadline is too short for a healthy pod, which needs several seconds to start. Try 30.")
    start = lab.now
    lab.kubectl(DEPLOY_V2)
    status = lab.kubectl("rollout status deployment/orders --timeout=90s", check=False)
    assert status.ok, f"`kubectl rollout status` failed for the healthy v2, expected success: {status.stderr.strip()}"


def expect_version(lab, version, when):
    lab.hint("Keep `replicas: 3` and `image: orders:v1` in the manifest. The checks deploy the other versions.")
    replicas = lab.kubectl("get deployment orders -o json").json()["spec"]["replicas"]
    assert replicas == 3, f"{when}, orders had `replicas: {replicas}`, expected 3"
    response = lab.get(TEAPOT)
    if not response.ok:
        lab.hint(READINESS)
    assert response.ok, f"{when}, GET /products/teapot got {response.summary}, expected 200"
    served = response.json().get("version")
    assert served == version, f"{when}, GET /products/teapot was served by {served}, expected {version}"


def expect_no_failures(responses, when, request):
    failed = [response for response in responses if not response.ok]
    if failed:
        response = failed[0]
        assert response.ok, (
            f"{when}, {len(failed)} of {len(responses)} requests failed, expected none. "
            f"The first {request} to fail got {response.summary} after {response.elapsed:.1f} s"
        )


def pod_counts(lab, since):
    """For each moment from `since` on: how many pods of orders are ready, and how many are not terminating."""
    pods, counts = {}, {}
    for event in lab.events("cluster.pod"):
        if event.workload != "orders":
            continue
        if event.status in ("Terminating", "Completed", "Error", "Deleted"):
            pods.pop(event.process, None)
        else:
            pods[event.process] = event.ready
        # Changes at the same instant are logged in no particular order, so only their result counts.
        counts[max(event.t, since)] = (sum(pods.values()), len(pods))
    return list(counts.values())


def why_dropped(lab, since):
    if min(ready for ready, _ in pod_counts(lab, since)) == 0:
        return ROLLING
    pod = lab.kubectl("get deployment orders -o json").json()["spec"]["template"]["spec"]
    return PRE_STOP if "readinessProbe" in pod["containers"][0] else READINESS
