import { lesson } from '../cli/course.ts'

const app = (wait: string): string => `import asyncio, time
from fastapi import FastAPI

app = FastAPI()

@app.get("/hello")
async def hello():
    ${wait}
    return {"hello": "world"}
`

export const SOLVED_LINE = 'await asyncio.sleep(0.2)'

const SAVED = `requests:
  - {name: Three at once, url: "http://greeter:8001/hello", times: 3}
faults:
  - {name: Broken, spec: {type: http_abort, httpStatus: 503}, scope: {to: greeter}}
`

export const figure = (title: string, ...lines: string[]): string =>
  [`::: figure ${title}`, ...lines, ':::', ''].join('\n')

export const COMPARISON = figure(
  'Three greetings',
  'view: trace',
  'code: starter as Blocking',
  'code: solution as Awaited',
  'do: send three-at-once',
)

/** A lesson whose starter greets one caller after another, and whose solution greets all at once. */
export function figuredLesson(...figures: string[]): Record<string, string> {
  const files = lesson({
    'start/greeter/main.py': app('time.sleep(0.2)'),
    'solution/greeter/main.py': app(SOLVED_LINE),
  })
  return {
    ...files,
    'lesson.md': `${files['lesson.md']!.replace('sources:', `${SAVED}sources:`)}\n${figures.join('\n')}`,
  }
}
