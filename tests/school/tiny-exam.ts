export const EXAM = '09-exam/01-words'

const task = (name: string, skill: string): Record<string, string> => ({
  [`tasks/${name}/task.yaml`]: `title: The title of ${name}
skill: ${skill}
from: Support
subject: The shop cannot say ${name}
mail: Write drawn_word into shop/${name}.txt, please.
minutes: 3
draw: {word: [apricot, bilberry, cranberry]}
`,
  [`tasks/${name}/probe.py`]: `NAME, EXPECTED = "${name}", "drawn_word"  # the probe of ${name}\n`,
  [`tasks/${name}/solution.diff`]: `--- a/shop/${name}.txt\n+++ b/shop/${name}.txt\n@@\n-nothing\n+drawn_word\n--- /dev/null\n+++ b/shop/${name}.md\n@@\n+the model solution\n`,
  [`tasks/${name}/wrong/other.diff`]: `--- a/shop/${name}.txt\n+++ b/shop/${name}.txt\n@@\n-nothing\n+other\n`,
  [`start/shop/${name}.txt`]: 'nothing\n',
})

/** The shop serves its text files, and each task wants another word in one of them. The tasks begin at 0:20 and 2:20. */
const LESSON: Record<string, string> = {
  'lesson.md': `---
title: The word exam
summary: A small exam.
objectives: [Say words]
minutes: 10
open: [shop/main.py]
seeds: [1]
points: 14
sitting: {witness: outside, tasks: 2, every: 2, pause: 2, budget: 3, pass: 80%, badge: true}
sources: [{title: A source, url: "https://example.com/"}]
---

Say the words.
`,
  'start/compose.yaml': `services:
  shop: {build: ./shop, command: uvicorn main:app --host 0.0.0.0 --port 8000}
  outside: {build: ./outside, command: uvicorn main:app --host 0.0.0.0 --port 8000}
`,
  'start/shop/main.py': `from pathlib import Path
from fastapi import FastAPI

app = FastAPI()


@app.get("/{name}")
async def say(name: str):
    return Path(f"{name}.txt").read_text().strip()
`,
  'start/shop/ping.txt': 'pong\n',
  'start/outside/main.py': `import asyncio, importlib, json
from contextlib import asynccontextmanager
import httpx2
from fastapi import FastAPI

async def look(task, name, expected):
    try:
        async with httpx2.AsyncClient() as client:
            said = (await client.get(f"http://shop:8000/{name}")).json()
    except httpx2.HTTPError:
        said = "unreachable"
    print(json.dumps({"task": task, "ok": said == expected, "message": f"{name} is {said}"}), flush=True)

async def watch():
    for now in range(10, 10000, 10):
        await asyncio.sleep(10)
        await look(0, "ping", "pong")
        for task in json.load(open("tasks.json")):
            probe = importlib.import_module(f"task_{task['number']}")
            if now >= task["begins"]:
                await look(task["number"], probe.NAME, probe.EXPECTED)

@asynccontextmanager
async def lifespan(app):
    watching = asyncio.create_task(watch())
    yield
    watching.cancel()

app = FastAPI(lifespan=lifespan)
`,
  ...task('hello', 'Greeting'),
  ...task('hi', 'Greeting'),
  ...task('bye', 'Parting'),
  'tasks/bye/deploy.diff': '--- /dev/null\n+++ b/shop/news.txt\n@@\n+from a colleague\n',
}

/** The files of a course that has these built-in lessons, and then an exam of ten minutes with two tasks. */
export const examCourse = (lessons: string[] = []): Record<string, string> => ({
  'lessons/course.yaml': JSON.stringify({
    title: 'Web services',
    parts: [
      ...(lessons.length > 0 ? [{ title: 'First steps', lessons: lessons.map((id) => `faultline/${id}`) }] : []),
      { title: 'Exam', lessons: [EXAM] },
    ],
  }),
  'lessons/09-exam/module.yaml': 'title: Exam\n',
  ...Object.fromEntries(Object.entries(LESSON).map(([name, text]) => [`lessons/${EXAM}/${name}`, text])),
})
