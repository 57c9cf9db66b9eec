/**
 * `npm run native -- [LESSON ...] [--starter] [--mutants N] [--jobs N] [--json]`: runs the checks of lessons against
 * their solutions (or starters) and N mutants of each, both in the sandbox and on the real machine. The real side uses
 * CPython, the real servers and the real toxiproxy, like a downloaded project but without containers. The verdicts must
 * be equal.
 */
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { ROOT } from '../../src/node/system/paths.ts'
import { Servers } from '../conformance/servers/pool.ts'
import { lessonsPython } from '../parity/cpython.ts'
import { setup } from '../setup.ts'
import { compare, type Row } from './compare.ts'
import { runNative, whyNotNative } from './run.ts'
import { subjectsOf } from './subjects.ts'

type LessonRow = Row & { lesson: string }

/** Injects and clears each kind of fault that toxiproxy and the tap support. */
const FAULTS = path.join(ROOT, 'tests/python/native/faults')

const say = (text: string): void => {
  process.stderr.write(`${text}\n`)
}

function lessonsOf(names: string[]): string[] {
  if (names.length > 0) return names.map((name) => path.resolve(name))
  const lessons = fs.globSync(path.join(ROOT, 'lessons', '*', '*', 'lesson.md')).map((file) => path.dirname(file))
  return [FAULTS, ...lessons.sort()]
}

function lineOf({ lesson, variant, check, sandbox, real, why, differs, repeated }: LessonRow): string {
  const mark = differs ? '✗' : real === 'skipped' ? '-' : '✓'
  const outcomes = `sandbox ${sandbox}, real ${real}${repeated ? ' in a second run' : ''}`
  return `${mark} ${lesson} ${variant} ${check}: ${outcomes}${mark === '✓' ? '' : `: ${why}`}`
}

function wholeNumber(option: string, text: string, least: number): number {
  if (!/^\d+$/.test(text) || Number(text) < least) throw new Error(`--${option} takes a whole number from ${least}`)
  return Number(text)
}

async function main(): Promise<number> {
  const flag = { type: 'boolean', default: false } as const
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      json: flag,
      starter: flag,
      'as-is': flag,
      mutants: { type: 'string', default: '0' },
      jobs: { type: 'string', default: '1' },
    },
  })
  const choice = { starter: values.starter, mutants: wholeNumber('mutants', values.mutants, 0) }
  const jobs = wholeNumber('jobs', values.jobs, 1)
  const lacking = whyNotNative()
  if (lacking !== null) throw new Error(lacking)
  if (!values['as-is']) await setup()
  const python = await lessonsPython(say)
  const servers = new Servers()
  const rows: LessonRow[] = []
  let broken = 0

  async function compareLesson(dir: string): Promise<void> {
    const lesson = path.relative(ROOT, dir)
    const subjects = await subjectsOf(dir, choice, say)
    if (typeof subjects === 'string') return say(`${lesson}: not compared: ${subjects}`)
    const found = await compare(subjects, ({ exported }, only) => runNative(exported, python, servers, only))
    const named = found.map((row) => ({ lesson, ...row }))
    rows.push(...named)
    if (!values.json) console.log(named.map(lineOf).join('\n'))
  }

  const waiting = lessonsOf(positionals)
  const work = async (): Promise<void> => {
    for (let dir; (dir = waiting.shift()) !== undefined;)
      try {
        await compareLesson(dir)
      } catch (error) {
        broken++
        say(`${path.relative(ROOT, dir)}: ${String(error)}`)
      }
  }
  await Promise.all(Array.from({ length: jobs }, work)).finally(() => servers.stop())
  const count = (test: (row: Row) => boolean) => rows.filter(test).length
  const skipped = count(({ real }) => real === 'skipped')
  const differ = count(({ differs }) => differs)
  const equal = rows.length - skipped - differ
  console.log(
    values.json
      ? JSON.stringify({ equal, skipped, differ, rows })
      : `${equal} equal, ${differ} differ, ${skipped} skipped`,
  )
  return differ + broken === 0 ? 0 : 1
}

process.once('SIGINT', () => process.exit(130))
process.once('SIGTERM', () => process.exit(143))

try {
  process.exit(await main())
} catch (error) {
  say(
    `The comparison could not be made: ${error instanceof Error ? (process.env['DEBUG'] ? error.stack : error.message) : String(error)}`,
  )
  process.exit(1)
}
