import { loadMarkdownExtras } from '../../../src/course/lesson/markdown-extras.ts'
import { parseLesson, type ParseOptions } from '../../../src/course/lesson/parse.ts'

export const FRONT = `title: A lesson
summary: What it is about.
objectives: [Do a thing]
minutes: 5
template: base
open: [orders/main.py]
points: 3
requests:
  - name: Create an order
    method: POST
    url: http://orders:8001/orders
    json: {item: tea}
faults:
  - name: Slow payments
    spec: {type: latency, latency: 3000}
    scope: {to: orders}
sources:
  - {title: A source, url: https://example.com/}
`

const BASE: Record<string, string> = {
  'compose.yaml': 'services: {orders: {build: ./orders, command: uvicorn main:app --port 8001}}\n',
  'orders/main.py': 'base = 1\n',
  'orders/Dockerfile': 'FROM python:3.14-slim\n',
}

export function lessonFiles(
  change: Record<string, string> = {},
  { front = FRONT, body = 'Hello.\n' } = {},
): Record<string, string> {
  return {
    'lesson.md': `---\n${front}---\n\n${body}`,
    'start/orders/main.py': 'start = 1\n',
    'solution/orders/main.py': 'solution = 1\n',
    'checks/test_a.py': 'def test_one(lab):\n    """One"""\n\n\ndef test_two(lab):\n    pass\n',
    'mutants/wrong/orders/main.py': 'wrong = 1\n',
    'mutants/wrong/mutant.yaml': 'fails: [test_one]\nhint: look\n',
    ...change,
  }
}

export const OPTIONS: ParseOptions = {
  id: '04-part/02-lesson',
  order: 2,
  part: { id: '04-part', title: 'A part', order: 4 },
  templates: { base: BASE },
  lessons: ['04-part/01-lesson', '04-part/02-lesson'],
  extras: await loadMarkdownExtras('[^ ![ \n```mermaid'),
}
export const parse = (files: Record<string, string>) => parseLesson(files, OPTIONS)
export const withFront = (front: string) => parse(lessonFiles({}, { front }))
export const withBody = (body: string) => parse(lessonFiles({}, { body }))
/** Returns a lesson's HTML, with all sections joined. */
export const html = (body: string): string =>
  withBody(body)
    .lesson.prose.map((s) => s.html)
    .join('')
/** Returns the only problem of a lesson. */
export function only({ problems }: { problems: ReturnType<typeof parse>['problems'] }) {
  if (problems.length !== 1) throw new Error(`expected one problem, got ${JSON.stringify(problems, null, 1)}`)
  return problems[0]!
}
