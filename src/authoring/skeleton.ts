import { asciiSlug } from '../course/lesson/slug.ts'
import { PLACEHOLDERS } from './placeholders.ts'

/**
 * The files of a new lesson. It passes `faultline check` as it stands: one endpoint is missing, and one check asks for
 * it. The author replaces it piece by piece.
 */

const HEALTH = `"""The orders service."""

from fastapi import FastAPI

app = FastAPI(title="orders")


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}
`

const hello = (body: string): string => `${HEALTH}

@app.get("/hello")
async def hello() -> dict:
    return ${body}
`

const CHECKS = `"""What callers of orders rely on. Each check starts with a fresh service."""

import pytest


@pytest.mark.points(2)
@pytest.mark.hint('The body must be {"hello": "world"}.')
def test_says_hello(lab):
    """GET /hello greets the world"""
    response = lab.get("http://orders:8001/hello")
    if response.status == 404:
        lab.hint("Write \`@app.get(\\"/hello\\")\` above an \`async def\`.")
    assert response.status == 200, f"GET /hello returned {response.status}, expected 200"
    body = response.json()
    assert body == {"hello": "world"}, f"the body was {response.text}, expected a greeting"
`

type Description = Record<'summary' | 'objective', string>

/** A new course can be built at once, so its first lesson has no placeholder. */
export const OF_EXAMPLE: Description = {
  summary: 'Add an endpoint that greets the world.',
  objective: 'Return JSON from a GET endpoint',
}

const lessonText = (title: string, { summary, objective }: Description): string => `---
title: ${JSON.stringify(title)}
summary: ${summary}
objectives:
  - ${objective}
minutes: 15
template: fastapi-service
open:
  - orders/main.py
seeds: [1, 2]
points: 2
requests:
  - name: Health
    url: http://orders:8001/health
  - name: Say hello
    url: http://orders:8001/hello
faults:
  - name: Slow network
    spec: {type: latency, latency: 500}
    scope: {to: orders}
sources:
  - title: "FastAPI: First Steps"
    url: https://fastapi.tiangolo.com/tutorial/first-steps/
---

Begin with something that runs.

::: exercise Run it
when: request health gets 200

Press **Run**, then [request its health](request:health).
:::

::: exercise Slow it down
when: request health gets 200 after 1s while fault slow-network is active
when: fault slow-network is cleared

[Slow the network down](fault:slow-network), and [request its health](request:health) again. Then
[clear the fault](do:clear) with a second click.
:::

## What is missing

::: predict What does orders return for \`/hello\`?
request: say-hello

- A greeting
  when: gets 200

  Nothing greets anybody yet.
- [x] A 404
  when: gets 404

  No endpoint has that path.
- Something else
:::

::: exercise Say hello
when: check test_says_hello passes
when: request say-hello gets 200 with {"hello": "world"}

Below [the health endpoint](file:orders/main.py#health), return \`{"hello": "world"}\` for a GET request to \`/hello\`.
Then [ask orders to say hello](request:say-hello).
:::

## Prove it

Press **Check**. It tries more than you did.
`

/** Returns the files of the lesson's folder. */
export const newLessonFiles = (title: string, description: Description = PLACEHOLDERS): Record<string, string> => ({
  'lesson.md': lessonText(title, description),
  'start/orders/main.py': HEALTH,
  'solution/orders/main.py': hello('{"hello": "world"}'),
  'checks/test_hello.py': CHECKS,
  'mutants/greets-nobody/orders/main.py': hello('{"hello": ""}'),
  'mutants/greets-nobody/mutant.yaml': mutantText(['test_says_hello'], 'The body must be'),
})

/** Returns the text of lessons/course.yaml. */
export const courseText = (title: string): string => `title: ${JSON.stringify(title)}
# summary: ${PLACEHOLDERS.courseSummary}
# colour: "#8b1a1a"
# language: de
# logo: logo.svg
# demonstration: {lesson: 01-hello, request: Say hello}
# A check that the starter already passes can cost points, but earns none.
guards: true
`

export const mutantText = (fails: string[], hint: string): string => `fails: [${fails.join(', ')}]\nhint: ${hint}\n`

/** Returns the folder name of the next part or lesson, such as 04-circuit-breaker. It is part of ids, which are ASCII. */
export function nextFolderName(kind: 'part' | 'lesson', title: string, beside: string[]): string {
  const last = Math.max(0, ...beside.map((name) => Number(/^(\d+)-/.exec(name)?.[1] ?? 0)))
  return `${String(last + 1).padStart(2, '0')}-${asciiSlug(title) || kind}`
}
