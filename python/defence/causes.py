"""The causes of incidents: mistakes that the course teaches, and that ordinary traffic does not show."""

import ast
from collections.abc import Sequence
from typing import Literal, NamedTuple

from editing import Code
from effects import Effect, Effects
from program import Edit
from project import Module

#: src/checks/defence/mutator.ts explains them.
Trigger = Literal[
    "slow",
    "outage",
    "errors",
    "lost-response",
    "crowd",
    "resend",
    "crash",
    "redelivery",
    "broker-outage",
    "database-outage",
    "refusal",
]


class Cause(NamedTuple):
    """`harm` is a sentence for whoever has just met it. `triggers`: what exposes it, the likeliest first."""

    name: str
    lesson: str
    triggers: tuple[Trigger, ...]
    harm: str


CAUSES = {
    "lost-timeout": Cause(
        "A lost timeout",
        "04-resilience/01-timeouts",
        ("slow", "lost-response"),
        "When the other side goes silent, the caller waits with it, and so does everything behind the caller.",
    ),
    "short-timeout": Cause(
        "A timeout without headroom",
        "04-resilience/01-timeouts",
        ("slow", "crowd"),
        "That is enough on a good day, but on a slow one the caller abandons calls that would have succeeded.",
    ),
    "blocked-loop": Cause(
        "A blocked event loop",
        "02-one-to-many/05-blocking-the-loop",
        ("database-outage", "crowd"),
        "While that waits, the event loop stands still, and the service responds to nobody.",
    ),
    "small-pool": Cause(
        "An exhausted connection pool",
        "04-resilience/04-bulkheads",
        ("crowd", "slow"),
        "As soon as more calls than that overlap, the others queue for a connection until their time is up.",
    ),
    "stale-connections": Cause(
        "Stale database connections",
        "01-rest-apis/16-slow-database",
        ("database-outage",),
        "After the database restarts, each dead connection in the pool fails one more request.",
    ),
    "unsafe-retry": Cause(
        "A retry that is not safe",
        "04-resilience/02-retries",
        ("lost-response", "slow"),
        "A call without a response may still have had its effect, and without an idempotency key it then has it twice.",
    ),
    "lost-retry": Cause(
        "Giving up too early",
        "04-resilience/02-retries",
        ("outage", "errors"),
        "A failure that outlasts the attempts leaves the work unfinished.",
    ),
    "endless-retry": Cause(
        "An unbounded retry",
        "04-resilience/08-retry-budgets",
        ("outage", "errors"),
        "While the failure lasts, the caller gets no response, and the retries add to the load.",
    ),
    "lost-backoff": Cause(
        "Retries without backoff",
        "04-resilience/02-retries",
        ("errors", "outage"),
        "A dependency that is already failing gets a storm of retries.",
    ),
    "uncapped-backoff": Cause(
        "Backoff without a cap",
        "04-resilience/02-retries",
        ("outage", "errors"),
        "After a long outage, the next attempt is minutes away, although the dependency has recovered.",
    ),
    "narrow-except": Cause(
        "An error that is no longer caught",
        "02-one-to-many/01-http-client",
        ("outage", "lost-response", "slow", "errors"),
        "Any other failure now escapes the code that was written to handle it.",
    ),
    "unchecked-status": Cause(
        "An error taken for a success",
        "02-one-to-many/01-http-client",
        ("errors",),
        "When the other side responds with an error, the code carries on as if the work had been done.",
    ),
    "misread-failure": Cause(
        "A passing failure taken for a refusal",
        "02-one-to-many/12-provider",
        ("errors",),
        "A failure that says nothing about the request itself is treated as the other side's final decision.",
    ),
    "leaked-error": Cause(
        "Internal details in an error",
        "02-one-to-many/07-gateway",
        ("outage", "slow"),
        "When the call fails, customers are shown the inside of the system.",
    ),
    "lost-lock": Cause(
        "A lost lock",
        "01-rest-apis/15-locks-and-queries",
        ("crowd",),
        "Requests that arrive together no longer take turns, so each acts on a state that another is changing.",
    ),
    "check-then-act": Cause(
        "A check apart from its write",
        "01-rest-apis/15-locks-and-queries",
        ("crowd",),
        "Requests that arrive together all pass the check before any of them writes.",
    ),
    "split-transaction": Cause(
        "A commit in the wrong place",
        "01-rest-apis/15-locks-and-queries",
        ("crowd", "crash", "database-outage"),
        "A commit releases the locks and makes the first half permanent, whatever becomes of the second.",
    ),
    "shared-state": Cause(
        "State shared between requests",
        "02-one-to-many/02-concurrent-calls",
        ("crowd", "slow"),
        "While one request waits, another overwrites it, and the first carries on with the other's data.",
    ),
    "lost-key": Cause(
        "A lost idempotency key",
        "04-resilience/02-retries",
        ("lost-response", "crash", "redelivery", "slow"),
        "The other side cannot recognise a repeat, so it does the work twice.",
    ),
    "lost-deduplication": Cause(
        "A repeat that is not recognised",
        "03-event-driven/02-idempotent-consumer",
        ("resend", "redelivery", "crash"),
        "Whatever arrives a second time is not recognised as a repeat.",
    ),
    "early-ack": Cause(
        "An early acknowledgement",
        "03-event-driven/02-idempotent-consumer",
        ("crash",),
        "If the consumer crashes before it has done the work, the broker does not deliver the message again.",
    ),
    "early-mark": Cause(
        "Marked as done before it is done",
        "03-event-driven/04-outbox",
        ("broker-outage", "crash"),
        "If the second step fails, or the service crashes in between, nothing tries it again.",
    ),
    "unconfirmed-publish": Cause(
        "Publishing without confirmation",
        "03-event-driven/04-outbox",
        ("crash", "broker-outage"),
        "The message counts as published although the broker may never get it.",
    ),
    "lost-recovery": Cause(
        "No recovery after a restart",
        "03-event-driven/05-saga",
        ("crash",),
        "Work that a crash has interrupted stays unfinished.",
    ),
    "skipped-compensation": Cause(
        "A skipped compensation",
        "03-event-driven/05-saga",
        ("refusal",),
        "When a later step is refused, what the earlier one took is never given back.",
    ),
}


class Latent(NamedTuple):
    """`prior`: how likely it is to be both latent and harmful, from 0 to 1. `what` continues the definition's name."""

    kind: str
    prior: float
    node: ast.expr | ast.stmt | ast.keyword | ast.ExceptHandler
    what: str
    edits: Sequence[Edit]
    #: Only if they differ from those of the cause.
    triggers: tuple[Trigger, ...] = ()


class Scene(Code):
    """A file in which to look for mistakes to make, as a part of its project."""

    def __init__(self, module: Module, effects: Effects) -> None:
        super().__init__(module.program)
        self._module = module
        self._effects = effects

    def does(self, *nodes: ast.AST) -> set[Effect]:
        return self._effects.of(self._module, *nodes)

    def value_of(self, node: ast.expr) -> ast.expr:
        """Looks through the name of a constant."""
        values = (getattr(one.node, "value", None) for one in self._effects.resolve(self._module, node))
        return next(filter(None, values), node)

    def number(self, node: ast.expr) -> float | None:
        value = self.value_of(node)
        return value.value if isinstance(value, ast.Constant) and isinstance(value.value, int | float) else None

    def failures_of(self, *nodes: ast.AST) -> tuple[Trigger, ...]:
        """Returns what makes this code fail, by what it talks to."""
        effects = self.does(*nodes)
        triggers: dict[Trigger, bool] = {
            "outage": "request" in effects,
            "errors": "request" in effects,
            "broker-outage": bool(effects & {"publish", "acknowledge"}),
            "database-outage": bool(effects & {"read", "write"}),
        }
        return tuple(trigger for trigger, applies in triggers.items() if applies)
