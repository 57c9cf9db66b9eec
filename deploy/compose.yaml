# A school on one machine, with PostgreSQL and HTTPS. Put SCHOOL_HOST and POSTGRES_PASSWORD into a file named .env.
# The password becomes part of an address, so use letters and digits only: openssl rand -hex 24
name: school

x-faultline: &faultline
  build: .
  init: true
  restart: unless-stopped
  stop_grace_period: 20s
  environment:
    DATABASE_URL: postgres://school:${POSTGRES_PASSWORD:?}@database/school
  depends_on:
    database:
      condition: service_healthy

services:
  proxy:
    image: caddy:2
    restart: unless-stopped
    command: ['caddy', 'reverse-proxy', '--from', '${SCHOOL_HOST:?}', '--to', 'server:8080']
    ports: ['80:80', '443:443']
    volumes: ['certificates:/data']

  server:
    <<: *faultline
    command:
      - serve
      - course
      - --withheld=withheld
      - --data=/data
      - --host=0.0.0.0
      - --url=https://${SCHOOL_HOST:?}
      - --trust-proxy=1
      - --metrics-port=9464
      - --jobs=0
    volumes: ['data:/data']
    # This also fails while nothing is graded. Compose only reports that, and the server goes on running.
    healthcheck:
      test: ['CMD', 'node', '-e', 'fetch("http://127.0.0.1:8080/healthz").then(({ ok }) => process.exit(ok ? 0 : 1))']
      start_period: 3m

  worker:
    <<: *faultline
    command: ['worker', 'course', '--withheld=withheld']

  database:
    # The school's tests use version 15. A data folder opens only in the major version that created it.
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: school
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
    volumes: ['database:/var/lib/postgresql/data']
    healthcheck:
      test: ['CMD', 'pg_isready', '--host=127.0.0.1', '--username=school']
      interval: 5s
      retries: 12

volumes:
  certificates:
  data:
  database:
