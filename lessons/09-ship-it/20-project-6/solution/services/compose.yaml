# This file and its folder are yours. Paths are relative to this folder.
x-tracing: &tracing
  OTEL_EXPORTER_OTLP_ENDPOINT: http://tracing:9003
  OTEL_BSP_SCHEDULE_DELAY: 1000

# Here each service has one replica, so it can run its own migrations.
services:
  api:
    build: .
    command: >
      sh -c "alembic --name catalogue upgrade head &&
      exec uvicorn api:app --host 0.0.0.0 --port 8000"
    ports:
      - "8000:8000"
    environment:
      <<: *tracing
      OTEL_SERVICE_NAME: api
      # For this project only. Never keep a real key in a file like this.
      TOKEN_KEY: dev-key-5f3a9c1e7b2d4f6081a3c5e7f9b1d
      SALES_URL: http://sales:8001
    volumes:
      - api:/data

  # It trusts api to say who is asking, so its port is not published.
  sales:
    build: .
    command: >
      sh -c "alembic --name sales upgrade head &&
      exec uvicorn sales:app --host 0.0.0.0 --port 8001"
    expose:
      - "8001"
    environment:
      <<: *tracing
      OTEL_SERVICE_NAME: sales
      PAYMENTS_URL: http://payments:9001
      KAFKA: kafka:9092
    volumes:
      - sales:/data
    depends_on:
      kafka:
        condition: service_healthy

  delivery:
    build: .
    command: python delivery.py
    restart: always
    environment:
      <<: *tracing
      OTEL_SERVICE_NAME: delivery
      KAFKA: kafka:9092
      MAIL_URL: http://mail:9002
    depends_on:
      kafka:
        condition: service_healthy

volumes:
  api: {}
  sales: {}
