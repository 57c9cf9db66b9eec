title: Observability
topics: [Logs, Prometheus, OpenTelemetry, Jaeger, Alerts]
opening: |
  "The shop is slow today", says a customer. Is it? For whom? Since when, and because of which service?

  In this part, your services learn to answer such questions: with logs, metrics and traces, and with the tools that
  most teams use for them, Prometheus, Grafana and Jaeger. You also decide what is worth waking somebody up for. In the
  last lesson, you are on call, and find out what is wrong with five services that you have never seen.
