"""Reports what a program's own code does while a failed check is replayed (SPEC G40). No other run imports it."""
