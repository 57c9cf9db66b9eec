harmless:
  - why: The request is still logged with its status. The text does not ask for the exception.
    mutants:
      - 'services/telemetry.py observe | log.exception("unexpected error") | does nothing about the error'
  - why: The contract names no status for an unexpected error.
    mutants:
      - 'services/telemetry.py observe | response = JSONResponse({"detail": "internal error"}, 500) | 501 instead of 500'
