name: orders-and-stock

services:
  # One server with two databases, one for each service.
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: secret
    volumes:
      - ./db:/docker-entrypoint-initdb.d
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -U postgres"]
      interval: 1s

  orders:
    build: ./orders
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    deploy:
      replicas: 2
    environment:
      ORDERS_DB: postgresql+psycopg://postgres:secret@db/orders
      STOCK_DB: postgresql+psycopg://postgres:secret@db/stock
      STOCK_URL: http://stock:8002
    expose: ["8001"]
    depends_on:
      db:
        condition: service_healthy

  stock:
    build: ./stock
    command: uvicorn main:app --host 0.0.0.0 --port 8002
    ports:
      - "8002:8002"
    environment:
      STOCK_DB: postgresql+psycopg://postgres:secret@db/stock
    depends_on:
      db:
        condition: service_healthy
