# A check that the starter already passes can cost points, but earns none.
guards: true

# Whoever passes one of these needs no other core lesson of its part.
testOut:
  - 01-rest-apis/20-project-1
  - 02-one-to-many/20-project-2
  - 03-event-driven/20-project-3
  - 04-resilience/20-project-4
  - 05-observability/20-project-5
  - 06-serverless/02-at-least-once
  - 07-models/01-serving
  - 09-ship-it/20-project-6
  - 08-capstone/04-exam

# Each lesson builds only on those before it in this list.
shortCourse:
  lessons:
    - 01-rest-apis/01-first-endpoint
    - 01-rest-apis/02-errors
    - 01-rest-apis/13-debugging
    - 01-rest-apis/03-idempotent-methods
    - 02-one-to-many/05-blocking-the-loop
    - 02-one-to-many/01-http-client
    - 04-resilience/01-timeouts
    - 04-resilience/02-retries
    - 05-observability/01-logs
    - 08-capstone/01-incident-drill
  # A blocked event loop, and two retries without a working idempotency key. The other incidents need later lessons.
  tasks: [blocking-review, second-attempt, misspelt-key]

# For developers who already build services, and now have to keep them running.
onCall:
  - 01-rest-apis/13-debugging
  - 01-rest-apis/15-locks-and-queries
  - 02-one-to-many/05-blocking-the-loop
  - 03-event-driven/01-keys-partitions-and-order
  - 03-event-driven/02-idempotent-consumer
  - 04-resilience/01-timeouts
  - 04-resilience/02-retries
  - 04-resilience/07-metastable-failure
  - 05-observability/01-logs
  - 05-observability/02-metrics
  - 05-observability/03-traces
  - 05-observability/04-alerts
  - 05-observability/05-culprit
  - 09-ship-it/02-pods
  - 09-ship-it/04-probes
  - 09-ship-it/05-rollouts
  - 08-capstone/01-incident-drill

# A certificate names a skill if its holder has passed one of these lessons. Saved certificates quote the names.
skills:
  REST APIs with FastAPI: [01-rest-apis]
  PostgreSQL: [01-rest-apis/10-postgresql, 01-rest-apis/15-locks-and-queries, 09-ship-it/06-migrations]
  Testing with pytest: [01-rest-apis/08-tests, 01-rest-apis/19-tests-first, 05-observability/20-project-5]
  Microservices: [02-one-to-many]
  Redis: [02-one-to-many/10-cache, 02-one-to-many/11-rate-limits]
  Kafka:
    - 03-event-driven/01-keys-partitions-and-order
    - 03-event-driven/02-idempotent-consumer
    - 03-event-driven/20-project-3
  Resilience patterns: [04-resilience]
  Prometheus and OpenTelemetry: [05-observability/03-traces, 05-observability/20-project-5]
  AWS Lambda: [06-serverless]
  Model serving: [07-models/01-serving]
  Docker and Kubernetes: [09-ship-it/02-pods, 09-ship-it/20-project-6]
  Incident response: [05-observability/05-culprit, 08-capstone/01-incident-drill, 08-capstone/04-exam]

# What `further` was before each change. Certificates depend on these lists, so never edit one.
furtherBefore:
  2026-12-31:
    - 01-rest-apis/07-versions
    - 01-rest-apis/11-sign-in
    - 01-rest-apis/12-test-dependencies
    - 02-one-to-many/02-concurrent-calls
    - 02-one-to-many/08-service-tokens
    - 02-one-to-many/09-contract
    - 02-one-to-many/10-cache
    - 02-one-to-many/11-rate-limits
    - 02-one-to-many/12-provider
    - 02-one-to-many/13-push-updates
    - 02-one-to-many/14-grpc
    - 03-event-driven/05-saga
    - 03-event-driven/06-event-versions
    - 03-event-driven/07-read-models
    - 04-resilience/04-bulkheads
    - 04-resilience/05-load-shedding
    - 04-resilience/06-first-chaos-experiment
    - 04-resilience/07-metastable-failure
    - 05-observability/04-alerts
    - 05-observability/05-culprit
    - 05-observability/06-dashboard
    - 06-serverless
    - 07-models
    - 09-ship-it/03-configuration
    - 09-ship-it/06-migrations
    - 09-ship-it/07-scale-out
    - 08-capstone/02-own-design
    - 08-capstone/03-practice-exam
  2027-01-03:
    - 01-rest-apis/07-versions
    - 01-rest-apis/11-sign-in
    - 01-rest-apis/12-test-dependencies
    - 01-rest-apis/14-partial-updates
    - 01-rest-apis/16-slow-database
    - 02-one-to-many/02-concurrent-calls
    - 02-one-to-many/08-service-tokens
    - 02-one-to-many/09-contract
    - 02-one-to-many/10-cache
    - 02-one-to-many/11-rate-limits
    - 02-one-to-many/12-provider
    - 02-one-to-many/13-push-updates
    - 02-one-to-many/14-grpc
    - 02-one-to-many/16-openid-connect
    - 03-event-driven/05-saga
    - 03-event-driven/06-event-versions
    - 03-event-driven/07-read-models
    - 03-event-driven/08-retry-queues
    - 03-event-driven/09-background-jobs
    - 04-resilience/04-bulkheads
    - 04-resilience/05-load-shedding
    - 04-resilience/06-first-chaos-experiment
    - 04-resilience/07-metastable-failure
    - 04-resilience/08-retry-budgets
    - 05-observability/04-alerts
    - 05-observability/05-culprit
    - 05-observability/06-dashboard
    - 06-serverless/03-cold-starts
    - 06-serverless/04-concurrency-limit
    - 06-serverless/05-cost
    - 06-serverless/06-three-clouds
    - 07-models/02-fallback
    - 07-models/03-anomalies
    - 07-models/04-features
    - 07-models/05-canary
    - 07-models/06-training
    - 07-models/07-streaming
    - 07-models/08-token-budgets
    - 07-models/09-tools
    - 07-models/10-retrieval
    - 09-ship-it/03-configuration
    - 09-ship-it/06-migrations
    - 09-ship-it/07-scale-out
    - 08-capstone/02-own-design
    - 08-capstone/03-practice-exam

# All other lessons make up the core path. Keep it to what everyone needs.
further:
  - 01-rest-apis/07-versions
  - 01-rest-apis/11-sign-in
  - 01-rest-apis/12-test-dependencies
  - 01-rest-apis/14-partial-updates
  - 01-rest-apis/16-slow-database
  - 02-one-to-many/00-when-to-split
  - 02-one-to-many/02-concurrent-calls
  - 02-one-to-many/07-gateway
  - 02-one-to-many/08-service-tokens
  - 02-one-to-many/09-contract
  - 02-one-to-many/10-cache
  - 02-one-to-many/11-rate-limits
  - 02-one-to-many/12-provider
  - 02-one-to-many/13-push-updates
  - 02-one-to-many/14-grpc
  - 02-one-to-many/16-openid-connect
  - 03-event-driven/05-saga
  - 03-event-driven/06-event-versions
  - 03-event-driven/07-read-models
  - 03-event-driven/08-retry-queues
  - 03-event-driven/09-background-jobs
  - 04-resilience/04-bulkheads
  - 04-resilience/05-load-shedding
  - 04-resilience/06-first-chaos-experiment
  - 04-resilience/07-metastable-failure
  - 04-resilience/08-retry-budgets
  - 05-observability/04-alerts
  - 05-observability/05-culprit
  - 05-observability/06-dashboard
  - 06-serverless/03-cold-starts
  - 06-serverless/04-concurrency-limit
  - 06-serverless/05-cost
  - 06-serverless/06-three-clouds
  - 07-models/02-fallback
  - 07-models/03-anomalies
  - 07-models/04-features
  - 07-models/05-canary
  - 07-models/06-training
  - 07-models/07-streaming
  - 07-models/08-token-budgets
  - 07-models/09-tools
  - 07-models/10-retrieval
  - 09-ship-it/03-configuration
  - 09-ship-it/06-migrations
  - 09-ship-it/07-scale-out
  - 08-capstone/02-own-design
  - 08-capstone/03-practice-exam
