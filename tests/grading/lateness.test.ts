import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createZip } from '../../src/node/archive/zip.ts'
import type { Class } from '../../src/grading/read-class.ts'
import { readTime } from '../../src/grading/lateness/dates.ts'
import { classOf } from './made-up.ts'
import { commit } from './platforms/classes.ts'
import { mainOf } from './platforms/course.ts'

const MAIN = mainOf('01-hello', 'right')
const policy = (more = '') => ({
  'withheld/grading.yaml': `lessons:\n  01-hello:\n    due: 2020-01-14 23:59+01:00\n    late: 50 %\n${more}`,
})
const lateness = ({ attempts }: Class): string[] =>
  attempts.map(
    ({ learner, late, daysLate, timeSource }) =>
      `${learner.name} ${late ? `late ${daysLate}` : 'on time'} (${timeSource})`,
  )
const TWO = { 'class/a.py': MAIN, 'class/b.py': MAIN }
const DOWNLOADED = { 'class/a.py': '2020-01-15T09:00:00Z', 'class/b.py': '2020-01-15T09:00:20Z' }

describe('[GR4] lateness', () => {
  const canvas = { 'class/a_1_100_main.py': MAIN, 'class/b_LATE_2_200_main.py': MAIN }

  it('is what Canvas marks, whenever the files were downloaded', async () => {
    expect(lateness(await classOf({ ...canvas, ...policy() }))).toEqual(['a_1 on time (canvas)', 'b_2 late 0 (canvas)'])
  })

  it('is not counted in days, nor held against an extension, without a time', async () => {
    const perDay = policy('    penalty_per_day: 10%\n')
    await expect(classOf({ ...canvas, ...perDay })).rejects.toThrow(/does not say by how much.*: b_2\./)
    await expect(classOf({ ...canvas, ...policy('    extensions: {b: 2020-01-20 12:00Z}\n') })).rejects.toThrow(
      'does not say by how much',
    )
    const read = await classOf(
      { ...canvas, ...perDay, 't.csv': 'learner;submitted\nb;16.01.2020 00:00\nzed;16.01.2020 00:00\n' },
      { times: ['t.csv'] },
    )
    expect(lateness(read)).toEqual(['a_1 on time (canvas)', 'b_2 late 2 (table)'])
    expect(read.notes).toEqual([
      expect.stringContaining('not in the class: zed (line 3)'),
      expect.stringContaining("in the deadline's time zone, 2020-01-14 23:59 +01:00"),
      expect.stringContaining('late if Canvas has marked it as late'),
    ])
  })

  it('is taken from the times of files', async () => {
    expect(lateness(await classOf({ ...TWO, ...policy() }, { dates: DOWNLOADED, trustFileTimes: true }))).toEqual([
      'a late 1 (file)',
      'b late 1 (file)',
    ])
    expect(lateness(await classOf(TWO, { dates: DOWNLOADED }))).toEqual(['a on time (file)', 'b on time (file)'])
  })

  it('is not taken from an archive of the class', async () => {
    const files = { 'all.zip': createZip({ 'A_1_assignsubmission_file/main.py': MAIN }), ...policy() }
    await expect(classOf(files, { submissions: 'all.zip', dates: { 'all.zip': '2020-01-15' } })).rejects.toThrow(
      'the archive has no submission time for these learners: A.',
    )
    expect(lateness(await classOf(files, { submissions: 'all.zip', dates: { 'all.zip': '2020-01-13' } }))).toEqual([
      'A on time (download)',
    ])
  })

  it("follows Moodle's worksheet, with its extensions, and says where the two deadlines disagree", async () => {
    const rows = [
      ['A', 'Submitted for grading - Extension granted until: Monday, 20 January 2020, 11:59 PM', 16],
      ['B', 'Submitted for grading - 1 day late', 16],
      ['C', 'Submitted for grading - 1 hour late', 14],
    ]
    const sheet = rows
      .map(([name, status, day], i) => `Participant ${i},${name},"${status}",,10.00,"${day} January 2020, 9:30 PM",-\n`)
      .join('')
    const read = await classOf(
      {
        ...Object.fromEntries(rows.map(([name], i) => [`class/${name}_${i}_assignsubmission_file/main.py`, MAIN])),
        ...policy(),
        'w.csv': `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)\n${sheet}`,
      },
      { gradebook: 'w.csv' },
    )
    expect(lateness(read)).toEqual(['A on time (worksheet)', 'B late 2 (worksheet)', 'C on time (worksheet)'])
    expect(read.notes.at(-1)).toContain('disagree about whether these learners are late: C.')
  })

  it('names the line of a time that cannot be read without guessing', async () => {
    await expect(
      classOf(
        { ...TWO, ...policy(), 't.csv': 'learner,submitted\na,01/02/2020 10:00\nb,soon\n' },
        { times: ['t.csv'] },
      ),
    ).rejects.toThrow(
      /t.csv:2: "01\/02\/2020 10:00" may have the day or the month first[^]*t.csv:3: "soon" is not a date/,
    )
  })

  it('is that of a commit only for the files that it has, and nothing in the repository is run', async () => {
    let trace = ''
    const before = (dir: string): void => {
      trace = path.join(dir, 'ran')
      for (const name of ['a', 'b']) commit(path.join(dir, 'class', name), Date.UTC(2020, 0, 10))
      fs.appendFileSync(
        path.join(dir, 'class/a/.git/config'),
        `[core]\n\tfsmonitor = touch ${trace}\n\tpager = touch ${trace}\n`,
      )
      fs.appendFileSync(path.join(dir, 'class/b/main.py'), '# after the commit\n')
      fs.utimesSync(path.join(dir, 'class/b/main.py'), new Date('2020-01-15'), new Date('2020-01-15'))
    }
    const read = await classOf({ 'class/a/main.py': MAIN, 'class/b/main.py': MAIN, ...policy() }, { before })
    expect([lateness(read), fs.existsSync(trace)]).toEqual([['a on time (commit)', 'b late 1 (file)'], false])
  })
})

describe('[GR5] a deadline', () => {
  /** Each of these times is that of a learner: a, b, c and so on. */
  async function daysLate(yaml: string, ...times: string[]): Promise<number[]> {
    const names = times.map((_, i) => 'abcdef'[i]!)
    const files = {
      ...Object.fromEntries(names.map((name) => [`class/${name}.py`, MAIN])),
      'withheld/grading.yaml': yaml,
      't.csv': `learner,submitted\n${times.map((time, i) => `${names[i]},${time}\n`).join('')}`,
    }
    return (await classOf(files, { times: ['t.csv'] })).attempts.map((attempt) => attempt.daysLate)
  }
  const due = (time: string, more = ''): string => `lessons:\n  01-hello:\n    due: ${time}\n${more}`

  it('includes its minute, unless it names a second', async () => {
    const times = ['2026-12-24 23:59:59Z', '2026-12-25 00:00Z', '2026-12-25 23:59:59Z', '2026-12-26 00:00Z']
    expect(await daysLate(due('2026-12-24 23:59Z'), ...times)).toEqual([0, 1, 1, 2])
    expect(await daysLate(due('2026-12-24 23:59:30Z'), '2026-12-24 23:59:30Z', times[0]!)).toEqual([0, 1])
  })

  it('is never shortened by an extension', async () => {
    const extensions = '    extensions: {a: 2026-12-20 12:00Z, b: 2026-12-20 12:00Z, c: 2026-12-26 12:00Z}\n'
    const times = ['2026-12-24 12:00Z', '2026-12-25 12:00Z', '2026-12-26 12:00Z']
    expect(await daysLate(due('2026-12-24 12:00Z', extensions), ...times)).toEqual([0, 1, 0])
  })

  it('follows the clocks of `timezone`, as do its late days, extensions and times without an offset', async () => {
    // Summer time ends on 25 October.
    const yaml = `timezone: Europe/Berlin\n${due('2026-10-24 23:59', '    extensions: {e: 2026-10-26 12:00}\n')}`
    const times = [
      '2026-10-24 21:59Z',
      '2026-10-24 22:00Z',
      '2026-10-25 23:59',
      '2026-10-26 00:00',
      '2026-10-26 11:00Z',
    ]
    expect(await daysLate(yaml, ...times)).toEqual([0, 1, 1, 2, 0])
    expect(await daysLate(due('2026-10-24 23:59+02:00'), '2026-10-25 23:59+01:00')).toEqual([2])
  })

  it('is refused without a zone, or with an unknown one', async () => {
    await expect(daysLate(due('2026-10-24 23:59'), '2026-10-24 21:59Z')).rejects.toThrow(
      /grading.yaml:3: [^]*timezone: Europe\/Berlin/,
    )
    await expect(daysLate('timezone: Berlin\n', '2026-10-24 21:59Z')).rejects.toThrow(
      /grading.yaml:1: .*not the name of a time zone/,
    )
  })
})

describe('[GR4] a written time', () => {
  const minutes = fc
    .integer({ min: Date.UTC(2020, 0) / 60_000, max: Date.UTC(2040, 0) / 60_000 })
    .map((minute) => minute * 60_000)

  it('is read as these languages write it', async () => {
    const formats = ['en-US', 'en-GB', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'pl', 'ru', 'ja'].map(
      (language) => new Intl.DateTimeFormat(language, { dateStyle: 'full', timeStyle: 'short', timeZone: 'UTC' }),
    )
    await fc.assert(
      fc.property(minutes, fc.constantFrom(...formats), (at, format) => {
        expect(readTime(format.format(at)), format.format(at)).toEqual({ clock: at })
      }),
      { seed: 1, numRuns: 500 },
    )
  })

  it('without a year is the one nearest to the deadline', () => {
    const near = Date.UTC(2026, 11, 24)
    expect(['Dec 12 at 3:14pm', 'Jan 2 at 12:05am'].map((text) => readTime(text, undefined, near)?.clock)).toEqual([
      Date.UTC(2026, 11, 12, 15, 14),
      Date.UTC(2027, 0, 2, 0, 5),
    ])
  })

  it('is read as ISO 8601, with any zone', async () => {
    await fc.assert(
      fc.property(
        minutes,
        fc.constantFrom('Z', '+01:00', '-0530', '+00:00'),
        fc.constantFrom(16, 19, 23),
        (at, zone, length) => {
          const text = new Date(at).toISOString().slice(0, length) + zone
          for (const written of [text, text.replace('T', ' ')]) {
            const { clock, offset } = readTime(written)!
            expect(clock - offset!).toBe(Date.parse(text))
          }
        },
      ),
      { seed: 2, numRuns: 200 },
    )
  })

  it.each([
    '2026-02-30 10:00',
    '2026-12-24',
    '24 December, 11:59 PM',
    '2026-12-24 25:00',
    '2026-12-24 10:00 CST',
    '13:00 PM 2026-12-24',
  ])('is refused as %s', (text) => {
    expect(readTime(text)).toBeNull()
  })
})
