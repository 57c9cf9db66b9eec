"""Made-up traffic, as Prometheus would have stored it, and what PromQL queries return for it."""

import json
import pathlib
import re
from collections import defaultdict
from dataclasses import dataclass
from itertools import accumulate

MINUTE, HOUR, DAY = 60, 3600, 86400
SCRAPE = 5
# The default buckets of prometheus_client.
BUCKETS = "0.005 0.01 0.025 0.05 0.075 0.1 0.25 0.5 0.75 1.0 2.5 5.0 7.5 10.0 +Inf".split()
# The counters were running before the recording began.
EARLIER = 1_000_000

Sample = tuple[dict[str, str], float]


@dataclass(frozen=True)
class Traffic:
    """A steady stream of similar requests. `since` and `until` are in seconds before the end of the recording."""

    per_second: float
    route: str = "/products"
    seconds: float = 0.02
    status: int = 200
    job: str = "orders"
    replica: int = 1
    since: float = float("inf")
    until: float = 0


def quantile(share: float, traffic: list[Traffic]) -> float:
    """What `histogram_quantile` makes of these streams. It interpolates within a bucket."""
    rank = share * sum(one.per_second for one in traffic)
    low, below = 0.0, 0.0
    for high in map(float, BUCKETS):
        within = sum(one.per_second for one in traffic if one.seconds <= high)
        if within >= rank:
            break
        low, below = high, within
    return low + (high - low) * (rank - below) / (within - below)


@dataclass(frozen=True)
class Recording:
    """`shown` is the dashboard's time range, and `step` the time between two points of a graph, both in seconds."""

    story: str
    traffic: list[Traffic]
    length: int = 2 * MINUTE
    every: int = SCRAPE
    shown: int = 15 * MINUTE
    step: int = SCRAPE
    # How many seconds before the end replica 2 restarted, if it did.
    restarted: int | None = None

    def counts(self, traffic: Traffic) -> list[float]:
        """What the counter of this stream shows at each scrape."""
        times = range(self.length - self.every, -1, -self.every)
        steps = [traffic.per_second * self.every * (traffic.until <= ago < traffic.since) for ago in times]
        counts = list(accumulate(steps, initial=EARLIER))
        if self.restarted is None or traffic.replica != 2:
            return counts
        last = (self.length - self.restarted) // self.every
        return counts[: last + 1] + [count - counts[last] for count in counts[last + 1 :]]

    def series(self) -> list[dict[str, str]]:
        parts = defaultdict(list)
        for traffic in self.traffic:
            target = f'job="{traffic.job}", instance="{traffic.job}-{traffic.replica}:8000"'
            method = "POST" if traffic.route in ("/checkout", "/charges") else "GET"
            labels = f'{target}, method="{method}", route="{traffic.route}", status="{traffic.status}"'
            counts = self.counts(traffic)
            parts[f"up{{{target}}}"] = [[1] * len(counts)]
            parts[f"http_requests_total{{{labels}}}"].append(counts)
            parts[f"http_request_duration_seconds_count{{{labels}}}"].append(counts)
            parts[f"http_request_duration_seconds_sum{{{labels}}}"].append([n * traffic.seconds for n in counts])
            for bound in BUCKETS:
                within = counts if traffic.seconds <= float(bound) else [0] * len(counts)
                parts[f'http_request_duration_seconds_bucket{{{labels}, le="{bound}"}}'].append(within)
        return [
            {"series": name, "values": " ".join(f"{sum(values):.2f}" for values in zip(*rows))}
            for name, rows in parts.items()
        ]

    def query(self, lab, expression: str) -> list[Sample]:
        """Evaluates the expression at the end of the recording. Raises ValueError if Prometheus rejects it."""
        # A unit test that expects no samples fails with a list of those that it found.
        asked = {"expr": expression, "eval_time": f"{self.length}s", "exp_samples": []}
        every = f"{self.every}s"
        test = {"name": "replay", "interval": every, "input_series": self.series(), "promql_expr_test": [asked]}
        file = pathlib.Path("checks/replay.test.yml")
        file.write_text(json.dumps({"rule_files": [], "evaluation_interval": every, "tests": [test]}))
        report = lab.test_rules(file.name).get("replay", "")
        if report and "got: " not in report:
            raise ValueError(report.rpartition("err: ")[2].strip())
        samples = re.findall(r'\{((?:\w+="[^"]*"(?:, )?)*)\} ([^\s,]+)', report.rpartition("got: ")[2])
        return [(dict(re.findall(r'(\w+)="([^"]*)"', labels)), float(value)) for labels, value in samples]
