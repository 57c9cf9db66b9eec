import fs from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { Results, Standing } from '../../../src/grading/results.ts'
import { readTable } from '../../../src/grading/spreadsheet.ts'
import { faultline, folder } from '../../cli/faultline.ts'
import type { Expected, MadeClass } from './classes.ts'

export type Written = Omit<Results, 'standings'> & { results: Standing[] }

/**
 * Grades a class with the command, and holds every learner's outcome against the known one. Returns the folder of the
 * results.
 */
export async function prove(make: (dir: string, count: number) => Promise<MadeClass>, count: number): Promise<string> {
  const { dir, remove } = folder({})
  onTestFinished(remove)
  const { args, expected, cells } = await make(dir, count)
  const { code, stderr } = await faultline(dir, 'grade', ...args, '--withheld', 'withheld', '--out', 'results')
  expect(code, stderr).toBe(expected.some(({ is }) => typeof is === 'object') ? 1 : 0)
  const written = JSON.parse(fs.readFileSync(path.join(dir, 'results/results.json'), 'utf8')) as Written
  const outcomes: { learner: string; lesson: string; is: Expected }[] = [
    ...written.results.map((one) => ({ ...one, is: one.points })),
    ...written.ungraded.map((one) => ({ ...one, is: { problem: one.problem } })),
    ...written.missing.map((one) => ({ ...one, is: 'missing' as const })),
    ...written.excused.map((one) => ({ ...one, is: 'excused' as const })),
  ]
  for (const { learner, lesson, is, form } of expected) {
    const own = outcomes
      .filter((one) => one.learner === learner && one.lesson === `01-part/${lesson}`)
      .map((one) => one.is)
    expect
      .soft(own, `${learner}, ${lesson}, ${form}`)
      .toEqual([typeof is === 'object' ? { problem: expect.stringContaining(is.problem) } : is])
  }
  expect(outcomes).toHaveLength(expected.length)
  expect(written.problems).toEqual([])
  for (const { place } of [...written.ungraded, ...written.unused]) expect(stderr).toContain(path.basename(place))
  for (const name of cells.length === 0
    ? []
    : ['gradebook.csv', ...(args.includes('export.xlsx') ? ['gradebook.xlsx'] : [])]) {
    const { head, rows } = await readTable(path.join(dir, 'results', name), 'a gradebook')
    const found = cells.map(({ login, column }) => ({
      login,
      column,
      cell: String(rows.find((row) => row.cells.includes(login))!.cells[head.indexOf(column)]),
    }))
    expect(found).toEqual(cells)
  }
  return path.join(dir, 'results')
}
