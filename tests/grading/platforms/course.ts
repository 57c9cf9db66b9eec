import { COMPOSE, lesson } from '../../cli/course.ts'

/** A course of two lessons. Each has two services with a main.py, and asks for a change to one of them. */
export const LESSONS = { '01-hello': 'Say hello', '02-goodbye': 'Say goodbye' }
export type LessonName = keyof typeof LESSONS
export const POINTS = 4

const wordOf = (name: LessonName): string => name.slice(3)

const program = (word: string, status: string, body: string): string => `"""The service that says ${word}."""
from fastapi import FastAPI

app = FastAPI(title="Says ${word}")


@app.get("/${word}"${status})
async def ${word}():
    return ${body}
`

const CLOCK = `"""Another team's service."""
from fastapi import FastAPI

app = FastAPI(title="Clock")


@app.get("/time")
async def time():
    return {"hour": 12}
`

/** What a learner may have written, and what it is worth: 3 points for the body, and 1 for the status. */
export const WORK = {
  right: { points: 4, code: (word: string) => program(word, ', status_code=202', `{"${word}": "world"}`) },
  body: { points: 3, code: (word: string) => program(word, '', `{"${word}": "world"}`) },
  status: { points: 1, code: (word: string) => program(word, ', status_code=202', '{}') },
  starter: { points: 0, code: (word: string) => program(word, '', '{}') },
  broken: {
    points: 0,
    code: (word: string) => program(word, ', status_code=202', `{"${word}": "world"}`).replace('():', '()'),
  },
}

export const mainOf = (name: LessonName, work: keyof typeof WORK): string => WORK[work].code(wordOf(name))

export const projectOf = (main: string): Record<string, string> => ({
  'compose.yaml':
    COMPOSE + COMPOSE.replace('services:\n', '').replaceAll('greeter', 'clock').replaceAll('8001', '8002'),
  'greeter/main.py': main,
  'clock/main.py': CLOCK,
})

const checksOf = (word: string): string => `import pytest

@pytest.mark.points(3)
@pytest.mark.hint("Say it to the world.")
def test_body(lab):
    """It says ${word}"""
    assert lab.get("http://greeter:8001/${word}").json() == {"${word}": "world"}

@pytest.mark.hint("Return 202.")
def test_status(lab):
    """It accepts the request"""
    assert lab.get("http://greeter:8001/${word}").status == 202
`

export const COURSE: Record<string, string> = {
  'lessons/course.yaml': 'title: Greetings 101\n',
  'lessons/01-part/module.yaml': 'title: Greetings\n',
  ...Object.fromEntries(
    (Object.keys(LESSONS) as LessonName[]).flatMap((name) =>
      Object.entries({
        'lesson.md': lesson()
          ['lesson.md']!.replace('title: Hello', `title: ${LESSONS[name]}`)
          .replace('[1, 2]', '[1]')
          .replace('points: 3', `points: ${POINTS}`),
        ...Object.fromEntries(
          Object.entries(projectOf(mainOf(name, 'starter'))).map(([file, text]) => [`start/${file}`, text]),
        ),
        'solution/greeter/main.py': mainOf(name, 'right'),
        'checks/test_greeter.py': checksOf(wordOf(name)),
      }).map(([file, text]) => [`lessons/01-part/${name}/${file}`, text]),
    ),
  ),
}
