"""A circuit breaker: it stops the calls to a service that keeps failing."""

import math
import time
from collections import deque

# Open when this many of the last calls have failed.
FAILURES = 5
LAST_CALLS = 10
# Seconds until one call may try again.
OPEN_FOR = 5.0


class CircuitBreaker:
    def __init__(self):
        self.state = "closed"
        # Whether each of the last calls has failed, oldest first.
        self.failed: deque[bool] = deque(maxlen=LAST_CALLS)
        self.trial_at = 0.0

    def allows_call(self) -> bool:
        """Say whether a call may be made now."""
        if self.state == "open" and time.monotonic() >= self.trial_at:
            self.state = "half open"
            return True  # This call is the trial. All others are refused.
        return self.state == "closed"

    def record(self, failed: bool) -> None:
        """Take note of how a call has ended."""
        if self.state == "closed":
            self.failed.append(failed)
            if sum(self.failed) >= FAILURES:
                self.open()
        elif self.state == "half open":
            if failed:
                self.open()
            else:
                self.state = "closed"

    def open(self) -> None:
        self.state = "open"
        self.trial_at = time.monotonic() + OPEN_FOR
        self.failed.clear()

    def seconds_left(self) -> int:
        """Return the whole seconds until a call may succeed again."""
        return math.ceil(OPEN_FOR)
