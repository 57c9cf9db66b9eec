import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, vi } from 'vitest'
import { gradeCommand } from '../../../src/cli/commands/grade.ts'
import { getFileText } from '../../../src/contract/files.ts'
import { GRADED_RUNS } from '../../../src/contract/grade.ts'
import * as comparing from '../../../src/grading/compare-submissions.ts'
import type { Results } from '../../../src/grading/results.ts'
import { QUALITY } from '../term/course.ts'
import { nameOf, type Play, type Row } from './play.ts'
import type { Who } from './steps.ts'
import type { Tally } from './tally.ts'

type Written = Pick<Results, 'ungraded' | 'excused' | 'totals' | 'problems'> & { results: Results['standings'] }

/** Runs the command in this process, without its output, and without the worker that looks for copied code. */
async function gradeQuietly(archive: string, course: string, out: string): Promise<Written> {
  const spies = [
    vi.spyOn(comparing, 'compareSubmissions').mockResolvedValue({ similar: [], problems: [] }),
    ...[process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true)),
  ]
  const options = { course, withheld: path.join(course, 'withheld'), out, seconds: 300, randomRuns: GRADED_RUNS }
  await gradeCommand(archive, options).finally(() => spies.forEach((spy) => spy.mockRestore()))
  return JSON.parse(fs.readFileSync(path.join(out, 'results.json'), 'utf8')) as Written
}

/** The work stalls again unless the school has a result for it, so that both have the same facts. */
async function gradeDownload({ campus, test, instructor }: Play, section: string): Promise<Written> {
  const all = test.school.db.selectFrom('submissions').select(['files', 'grade']).where('class_id', '=', section)
  const graded = (await all.execute()).filter(({ grade }) => grade && !grade.isUngraded)
  const download = await test.send(instructor, 'GET', `/api/classes/${section}/work.tar.gz`)
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'laws-'))
  try {
    fs.writeFileSync(path.join(folder, 'work.tar.gz'), await download.bytes())
    return await campus.withoutStalls(
      (text) => graded.some(({ files }) => getFileText(files, QUALITY) === text),
      () => gradeQuietly(path.join(folder, 'work.tar.gz'), test.school.course.folder, path.join(folder, 'out')),
    )
  } finally {
    fs.rmSync(folder, { recursive: true })
  }
}

/** The command also grades what still waits in the school, so that is left out. */
function compareLearner(written: Written, who: Who, { cells, ...total }: Row): void {
  const what = `[SC163] what \`faultline grade\` gives ${nameOf(who)}`
  const isOwn = ({ learner }: { learner: string }): boolean => learner.startsWith(`${nameOf(who)} (`)
  for (const lesson of Object.keys(total.lessons).filter((id) => !cells[id]?.waiting)) {
    const find = <T extends { learner: string; lesson: string }>(all: T[]) =>
      all.find((one) => isOwn(one) && one.lesson === lesson)
    const [cell, points] = [cells[lesson], find(written.results)?.points ?? null]
    if (cell?.doubt || (cell?.isUnmarked && !cell.isExcused && points === null))
      expect([points, Boolean(find(written.ungraded))], `${what}, who waits in ${lesson}`).toEqual([null, true])
    else expect(points, `${what} in ${lesson}`).toBe(cell?.points ?? null)
  }
  if (Object.values(cells).some(({ waiting }) => waiting)) return
  expect(written.totals!.find(isOwn), `${what} in total`).toMatchObject(total)
}

/** [SC163] `faultline grade` on a section's download gives the gradebook's grades and totals. */
export async function expectDownloadAgrees(play: Play, tally: Tally): Promise<void> {
  const book = await play.gradebook()
  const first = play.members.find((who) => Object.values(book[who]!.cells).some(({ passes }) => passes !== null))
  if (first === undefined) return
  const written = await gradeDownload(play, play.homes[first])
  for (const who of play.members.filter((one) => play.homes[one] === play.homes[first])) {
    compareLearner(written, who, book[who]!)
    tally.add('download agrees', book[who]!.total > 0)
  }
}
