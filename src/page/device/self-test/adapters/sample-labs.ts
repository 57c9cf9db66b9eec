/** The labs that the self-test runs. They are part of the page, so every course's site has them. */

export const SAMPLE_URL = 'http://web:8000/'

const WEB = `  web:
    build: web
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ['8000:8000']
`

/** It blocks a thread, which needs JSPI, and shows the clock and the entropy, which must be the virtual ones. */
export const SERVICE = {
  'compose.yaml': `services:\n${WEB}`,
  'web/main.py': `import os
import time

from fastapi import FastAPI

app = FastAPI()


@app.get("/")
def read():
    time.sleep(0.1)
    return {"answer": 6 * 7, "time": time.time(), "random": os.urandom(4).hex()}
`,
}

export const DATABASE = {
  'compose.yaml': `services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    healthcheck: {test: [CMD, pg_isready], interval: 1s}
${WEB}    depends_on: {db: {condition: service_healthy}}
`,
  'web/main.py': `import psycopg
from fastapi import FastAPI

app = FastAPI()


@app.get("/")
def read():
    with psycopg.connect("postgresql://postgres:example@db/postgres") as db:
        db.execute("CREATE TABLE answers AS SELECT 6 * 7 AS answer")
        return {"answer": db.execute("SELECT answer FROM answers").fetchone()[0]}
`,
}

export const CHECKS = {
  'checks/test_answer.py': `def test_answer(lab):
    response = lab.get("${SAMPLE_URL}")
    assert response.status == 200, f"web responded with {response.status or response.error}"
    assert response.json()["answer"] == 42
`,
}
