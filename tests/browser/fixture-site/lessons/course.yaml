# The course of the fixture site. A lesson with a folder beside this file is a frozen copy; the others are the real ones,
# because a test is about them, a milestone continues them, or their `introduces` decides which controls the others show.
# The build adds the latest `edition`.
guards: true
parts:
  - part: faultline/01-rest-apis
    lessons: [01-first-endpoint, 02-errors, 13-debugging, 03-idempotent-methods, 10-postgresql, 15-locks-and-queries, 20-project-1]
  - part: faultline/02-one-to-many
    lessons: [05-blocking-the-loop, 01-http-client, 06-database, 09-contract, 20-project-2]
  - part: faultline/03-event-driven
    lessons: [01-keys-partitions-and-order, 03-dead-letters, 04-outbox, 20-project-3]
  - part: faultline/04-resilience
    lessons: [01-timeouts, 02-retries, 20-project-4]
  - part: faultline/05-observability
    lessons: [04-alerts, 06-dashboard, 05-culprit, 20-project-5]
  - part: faultline/06-serverless
    lessons: [05-cost]
  - part: faultline/07-models
    lessons: [01-serving, 06-training, 07-streaming]
  - part: faultline/09-ship-it
    lessons: [20-project-6]
  - part: faultline/08-capstone
    lessons: [01-incident-drill, 03-practice-exam, 04-exam]
testOut: [01-rest-apis/20-project-1]
further: [05-observability/06-dashboard]
