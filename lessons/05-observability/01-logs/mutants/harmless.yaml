harmless:
  - why: Nothing uses the formatter outside a request, and each request sets the variable first.
    mutants:
      - 'orders/logs.py <module> | request_id: ContextVar[str | None] = ContextVar("request_id", default=None) | without default'
  - why: The text allows any 5xx.
    mutants:
      - 'orders/main.py log_request | response = JSONResponse({"detail": "internal error"}, 500) | 501 instead of 500'
