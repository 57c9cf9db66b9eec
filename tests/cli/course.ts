/** A small course: one service, one check that the starter fails, and mutants. */
const app = (status: string, body: string): string => `from fastapi import FastAPI

app = FastAPI()

@app.get("/hello"${status})
async def hello():
    return ${body}
`

const START = app('', '{}')
const SOLUTION = app('', '{"hello": "world"}')

const CHECKS = `import pytest

@pytest.mark.points(2)
@pytest.mark.hint("Say hello to the world.")
def test_says_hello(lab):
    """It says hello"""
    answer = lab.get("http://greeter:8001/hello")
    assert answer.json() == {"hello": "world"}, f"the body was {answer.text}"

@pytest.mark.hint("Answer 200.")
def test_status(lab):
    assert lab.get("http://greeter:8001/hello").status == 200
`

const LESSON = `---
title: Hello
summary: Say hello.
objectives: [Answer a request]
minutes: 5
open: [greeter/main.py]
seeds: [1, 2]
points: 3
sources:
  - title: RFC 9110, HTTP Semantics
    url: https://www.rfc-editor.org/rfc/rfc9110
---

Say hello.
`

const COMPOSE = `services:
  greeter:
    build: ./greeter
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    ports: ["8001:8001"]
`

/** Returns the files of the lesson's folder. */
export function lesson(changes: Record<string, string> = {}): Record<string, string> {
  return {
    'lesson.md': LESSON,
    'start/compose.yaml': COMPOSE,
    'start/greeter/main.py': START,
    'solution/greeter/main.py': SOLUTION,
    'mutants/created/mutant.yaml': 'fails: [test_status]\nhint: Answer 200\n',
    'mutants/created/greeter/main.py': app(', status_code=201', '{"hello": "world"}'),
    'checks/test_hello.py': CHECKS,
    ...changes,
  }
}

export function course(...lessons: Record<string, string>[]): Record<string, string> {
  const files: Record<string, string> = { 'lessons/01-part/module.yaml': 'title: A part\n' }
  lessons.forEach((one, i) => {
    for (const [name, text] of Object.entries(one)) files[`lessons/01-part/0${i + 1}-hello/${name}`] = text
  })
  return files
}

/** Returns a project with its own checks. */
export const project = (changes: Record<string, string> = {}): Record<string, string> => ({
  'compose.yaml': COMPOSE,
  'greeter/main.py': SOLUTION,
  'checks/test_hello.py': CHECKS,
  ...changes,
})

export { app, COMPOSE, SOLUTION, START }

/** The file earlier-editions.json, as release 1.0 wrote it. */
export const earlierEditionsText = (editions: object[]): string =>
  JSON.stringify({ format: 'faultline-lesson-editions', version: 1, editions })

/** The lesson split in three. `test_status` moved to the second part, and `test_last` from there to the third. */
export function twiceSplitCourse() {
  const withLast = `${CHECKS}\ndef test_last(lab):\n    pass\n`
  const edition = (checks: string): string =>
    earlierEditionsText([
      { start: {}, checks: { 'checks/test_hello.py': checks }, asked: [], seeds: [1], points: 4, guards: [] },
    ])
  const third = lesson({
    'lesson.md': LESSON.replace('points: 3', 'points: 4\nadded: 2027-01-03\nsplitFrom: 01-part/02-hello'),
    'checks/test_hello.py': withLast,
  })
  return {
    ...course({}, {}, third),
    ...splitCourse(),
    'lessons/01-part/01-hello/earlier-editions.json': edition(withLast),
    'lessons/01-part/02-hello/earlier-editions.json': edition(withLast),
  }
}

/** The lesson split in two. `test_status` has moved to the second half, whose frontmatter gains `keys`. */
export function splitCourse(keys = 'added: 2026-12-31\nsplitFrom: 01-part/01-hello', { isArchived = true } = {}) {
  const whole = { start: {}, checks: { 'checks/test_hello.py': CHECKS }, asked: [], seeds: [1], points: 3, guards: [] }
  const {
    'mutants/created/mutant.yaml': _yaml,
    'mutants/created/greeter/main.py': _code,
    ...first
  } = lesson({
    'lesson.md': LESSON.replace('points: 3', 'points: 2'),
    'checks/test_hello.py': CHECKS.slice(0, CHECKS.lastIndexOf('@pytest')),
    'earlier-editions.json': earlierEditionsText(isArchived ? [whole] : []),
  })
  return course(first, lesson({ 'lesson.md': LESSON.replace('minutes:', `${keys}\nminutes:`) }))
}
