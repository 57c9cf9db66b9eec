import fs from 'node:fs'
import path from 'node:path'
import { getFileText, type Files } from '../../../src/contract/files.ts'
import { SITTING_FILE, type SittingRecord } from '../../../src/contract/sitting.ts'
import type { Grade, GradedLesson } from '../../../src/grading/grader.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { EXAM, examCourse } from '../tiny-exam.ts'
import { clockAt, isExam, resultOf, TO_PASS, type Lesson } from './model.ts'

export const QUALITY = 'shop/quality.txt'
export const NO_GRADE: Grade = { points: 0, pointsMax: 10, problem: 'a check is broken', isUngraded: true, checks: [] }

const filesOf = ({ key }: Lesson): Record<string, string> => ({
  'lesson.md': `---
title: Lesson ${key}
summary: A small lesson.
objectives: [Answer]
minutes: 5
open: [shop/main.py]
seeds: [1]
points: 10
sources: [{title: A source, url: "https://example.com/"}]
---

Answer.
`,
  'start/compose.yaml': 'services:\n  shop: {build: ./shop, command: uvicorn main:app --host 0.0.0.0 --port 8000}\n',
  'start/shop/main.py': 'from fastapi import FastAPI\n\napp = FastAPI()\n',
  'solution/shop/main.py': 'from fastapi import FastAPI\n\napp = FastAPI(title="Shop")\n',
  'checks/test_shop.py': `def test_${key}(lab):\n    """It answers"""\n`,
})

/** A date as an instructor writes it under `timezone`. */
const written = (at: number): string => new Date(clockAt(at)).toISOString().slice(0, 16).replace('T', ' ')

function yamlOf({ yaml: { due, late, penaltyPerDay, attempts }, named, yamlScheme }: Lesson): object {
  const { isGroupWork, ...scheme } = yamlScheme
  const people = Object.entries(named)
  return {
    ...(due !== null && { due: written(due) }),
    ...(attempts !== null && { attempts }),
    ...scheme,
    group_work: isGroupWork,
    late: `${late * 100}%`,
    penalty_per_day: `${penaltyPerDay * 100}%`,
    extensions: Object.fromEntries(
      people.flatMap(([name, { extension }]) => (extension ? [[name, written(extension)]] : [])),
    ),
    overrides: Object.fromEntries(people.filter(([, { extension }]) => !extension)),
  }
}

/** The files of the course and of its withheld folder. */
export function courseOf(lessons: readonly Lesson[]): Record<string, string> {
  const served = lessons.filter(({ isServed }) => isServed)
  const homework = served.filter((lesson) => !isExam(lesson))
  const parts = [
    { title: 'Homework', lessons: homework.map(({ id }) => id) },
    { title: 'Exam', lessons: [EXAM] },
  ]
  const grading = { timezone: 'Europe/Berlin', lessons: Object.fromEntries(served.map((one) => [one.id, yamlOf(one)])) }
  const files: Record<string, string> = {
    ...examCourse(),
    'lessons/course.yaml': JSON.stringify({ title: 'Web services', parts }),
    'lessons/01-homework/module.yaml': 'title: Homework\n',
    'withheld/grading.yaml': JSON.stringify(grading),
  }
  for (const lesson of homework) {
    for (const [name, text] of Object.entries(filesOf(lesson))) files[`lessons/${lesson.id}/${name}`] = text
    files[`withheld/${lesson.id}/checks/test_more.py`] = `# extra ${lesson.extra}, version ${lesson.version}\n`
  }
  return files
}

/** Writes them in place of the earlier ones. */
export function writeCourse(root: string, lessons: readonly Lesson[]): void {
  for (const folder of ['lessons', 'withheld']) fs.rmSync(path.join(root, folder), { recursive: true, force: true })
  for (const [name, text] of Object.entries(courseOf(lessons))) {
    fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true })
    fs.writeFileSync(path.join(root, name), text)
  }
}

/**
 * Stands in for the sandbox, which would take hours over a term. Homework states its quality in a file, and a sitting's
 * is the second at which it was handed in.
 */
export function gradeByQuality({ lesson }: GradedLesson, files: Files): Grade {
  const [, extra = 0, version = 0] = /extra (\d+), version (\d+)/.exec(Object.values(lesson.checks).join('')) ?? []
  const sitting = lesson.sitting && (JSON.parse(getFileText(files, SITTING_FILE)!) as SittingRecord)
  const quality = sitting ? sitting.handedIn! / SECOND : Number.parseInt(getFileText(files, QUALITY) ?? '3')
  const result = resultOf({ key: sitting ? 'exam' : '', extra: Number(extra), version: Number(version) }, quality)
  if (result === 'no grade') return NO_GRADE
  const score = { points: result.points, pointsMax: result.max }
  const outcome = {
    ...{ ...score, passed: result.points >= TO_PASS, needed: TO_PASS },
    ...{ reason: '', skills: [], marks: [], notes: [], hash: String(sitting?.seed) },
  }
  return { ...score, problem: '', checks: [], ...(sitting && { sitting: outcome as unknown as Grade['sitting'] }) }
}
