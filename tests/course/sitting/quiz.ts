import type { Files } from '../../../src/contract/files.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { NO_REPORT, type SittingRecord } from '../../../src/contract/sitting.ts'
import { loadMarkdownExtras } from '../../../src/course/lesson/markdown-extras.ts'
import { parseLesson } from '../../../src/course/lesson/parse.ts'
import type { Plan, SittingLesson } from '../../../src/course/sitting/plan.ts'
import { computeSittingEdition } from '../../../src/course/sitting/rules.ts'

const task = (word: string, skill: string): Files => ({
  [`tasks/${word}/task.yaml`]: `title: It says ${word}\nskill: ${skill}\nfrom: Support\nsubject: No ${word}\nmail: It should say drawn_sign.\nminutes: 1\ndraw: {sign: [aa, bb, cc]}\n`,
  [`tasks/${word}/probe.py`]: `WORD, EXPECTED = "${word}", "drawn_sign"\n`,
  [`tasks/${word}/solution.diff`]: `--- a/shop/${word}.txt\n+++ b/shop/${word}.txt\n@@\n-nothing\n+drawn_sign\n`,
  [`tasks/${word}/wrong/other.diff`]: `--- a/shop/${word}.txt\n+++ b/shop/${word}.txt\n@@\n-nothing\n+zz\n`,
  [`start/shop/${word}.txt`]: 'nothing\n',
})

/** A small exam. The shop serves its text files, and each task wants another word in one of them. */
export const QUIZ: Files = {
  'lesson.md': `---
title: Quiz
summary: A small exam.
objectives: [Say words]
minutes: 10
open: [shop/hello.txt]
seeds: [1]
points: 14
sitting: {witness: outside, tasks: 2, every: 2, pause: 1, budget: 3, pass: 60%, badge: true}
sources: [{title: A source, url: "https://example.com/"}]
---

Say the words.
`,
  'start/compose.yaml':
    'services:\n  shop: {build: ./shop, command: uvicorn main:app --host 0.0.0.0 --port 8000}\n  outside: {build: ./outside, command: python main.py}\n',
  'start/shop/main.py':
    'from pathlib import Path\nfrom fastapi import FastAPI\napp = FastAPI()\n@app.get("/{word}")\nasync def say(word: str):\n    return Path(f"{word}.txt").read_text().strip()\n',
  'start/shop/ping.txt': 'pong\n',
  'start/outside/main.py': `import importlib, json, time, httpx2
tasks = json.load(open("tasks.json"))
def look(task, word, expected):
    said = httpx2.get(f"http://shop:8000/{word}").json()
    print(json.dumps({"task": task, "ok": said == expected, "message": f"{word} is {said}"}), flush=True)
for now in range(10, 10000, 10):
    time.sleep(10)
    look(0, "ping", "pong")
    for task in tasks:
        probe = importlib.import_module(f"task_{task['number']}")
        if now >= task["begins"]:
            look(task["number"], probe.WORD, probe.EXPECTED)
`,
  ...task('hello', 'Greeting'),
  ...task('hi', 'Greeting'),
  ...task('bye', 'Parting'),
  'tasks/bye/deploy.diff': '--- /dev/null\n+++ b/shop/news.txt\n@@\n+new\n',
}

const adding = (files: Record<string, string>): string =>
  Object.entries(files)
    .map(([path, text]) => `--- /dev/null\n+++ b/${path}\n@@\n${text.replace(/^/gm, '+')}\n`)
    .join('')

/** It brings its file along, so that the platform stays as it was. */
function addedTask(word: string, day: string): Files {
  const { [`start/shop/${word}.txt`]: _file, ...own } = task(word, word)
  return {
    ...own,
    [`tasks/${word}/task.yaml`]: `${own[`tasks/${word}/task.yaml`] as string}added: ${day}\n`,
    [`tasks/${word}/start.diff`]: adding({ [`shop/${word}.txt`]: 'nothing' }),
  }
}

/** The quiz after two more tasks were added, on different days. */
export const GROWN_QUIZ: Files = {
  ...QUIZ,
  ...addedTask('thanks', '2027-01-01'),
  ...addedTask('sorry', '2027-02-01'),
}

const NEWS = `apiVersion: apps/v1
kind: Deployment
metadata: {name: news}
spec:
  replicas: 1
  selector: {matchLabels: {app: news}}
  template:
    metadata: {labels: {app: news}}
    spec: {containers: [{name: news, image: "news:v1"}]}`

/** The quiz with a Deployment that the task `bye` brings, and that a pipeline releases. */
export const CLUSTER_QUIZ: Files = {
  ...QUIZ,
  'tasks/bye/task.yaml': `${QUIZ['tasks/bye/task.yaml'] as string}releases: {deployment: news, every: 40}\n`,
  'tasks/bye/start.diff': adding({
    'faultline.cluster': 'k8s\ncompose.yaml',
    'k8s/news.yaml': NEWS,
    'news/Dockerfile': 'FROM python:3.14-slim\nWORKDIR /app\nCOPY . .\nCMD ["python", "main.py"]',
    'news/main.py': 'pass',
  }),
  'tasks/bye/deploy.diff': '--- a/k8s/news.yaml\n+++ b/k8s/news.yaml\n@@\n-  replicas: 1\n+  replicas: 2\n',
}

export const QUIZ_FOLDER = 'lessons/01-part/01-quiz'
/** The files of a course that has only the quiz. */
export const QUIZ_COURSE: Record<string, string> = {
  ...Object.fromEntries(Object.entries(QUIZ).map(([name, text]) => [`${QUIZ_FOLDER}/${name}`, text as string])),
  'lessons/01-part/module.yaml': 'title: Part\n',
}

export const read = async (files: Files = QUIZ) =>
  parseLesson(files, {
    id: '01-part/01-quiz',
    part: { id: '01-part', title: 'Part', order: 1 },
    templates: {},
    order: 1,
    lessons: [],
    extras: await loadMarkdownExtras(''),
  })

export const quiz = async (files?: Files): Promise<Lesson & SittingLesson> =>
  (await read(files)).lesson as Lesson & SittingLesson

export const recordOf = (plan: Plan, more: Partial<SittingRecord>, lesson = '01-part/01-quiz'): SittingRecord => ({
  format: 'faultline-sitting',
  version: 1,
  lesson,
  edition: computeSittingEdition(plan),
  seed: plan.seed,
  commands: [],
  handedIn: 0,
  report: NO_REPORT,
  hash: '',
  ...more,
})
