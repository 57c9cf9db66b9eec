harmless:
  - why: No test reads the recorded requests after it has told the courier to raise an error.
    mutants:
      - 'orders/conftest.py handle | if self.error: | moved up by one statement'
  - why: The service never reads the body of the courier's error responses.
    mutants:
      - 'orders/conftest.py handle | return httpx2.Response(self.status, json={"detail": "sorry"}) | without json'
  - why: The service accepts any 2xx from the courier.
    mutants:
      - 'orders/conftest.py handle | return httpx2.Response(200, json={"price": 7}) | 201 instead of 200'
  - why: Each test has its own database in memory, which is freed with its engine.
    mutants:
      - 'orders/conftest.py engine | engine.dispose() | left out'
  - why: The mock transport receives every request, and no test looks at its host.
    mutants:
      - 'orders/conftest.py client | base_url="http://courier", | without base_url'
  - why: The service treats every 5xx from the courier alike, so the test covers the same failure.
    mutants:
      - 'orders/test_main.py test_error_response | @pytest.mark.parametrize(("status", "expected"), [(404, 422), (500, 503)]) | 501 instead of 500'
