import fs from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { classOf, HELLO } from './made-up.ts'
import { COURSE } from './platforms/course.ts'
import { grade, upload } from './stated-points.ts'

const UPLOADS = { ...upload('Ann', '01-hello', 4), ...upload('Bob', '01-hello', 2) }
const policy = (more: string): string => `lessons: {01-hello: {${more}}}`
/** The files date from noon on 3 March. */
const [MISSED, MET] = ['due: 2027-03-01 12:00Z, late: 50%', 'due: 2027-03-05 12:00Z, late: 50%']
const LATER = '2027-03-09 12:00Z'
const outcomeOf = ({ code, points, json }: Awaited<ReturnType<typeof grade>>) => ({
  code,
  points,
  waiting: json.ungraded.map(({ learner }) => learner),
})
const BOTH = ['Ann hello 4', 'Bob hello 2']
const NEITHER = { code: 1, points: [], waiting: ['Ann', 'Bob'] }

describe('[GR14] lateness', () => {
  const distrusting = () => ({})

  it('by the times of files costs nothing until the instructor confirms it', async () => {
    expect(outcomeOf(await grade(policy(MISSED), UPLOADS, distrusting))).toEqual(NEITHER)
    const confirmed = `${MISSED}, overrides: {Ann: {late: false}, Bob: {late: true}}`
    expect(outcomeOf(await grade(policy(confirmed), UPLOADS, distrusting))).toMatchObject({
      code: 0,
      points: ['Ann hello 4', 'Bob hello 1'],
    })
  })

  it.each([MET, 'due: 2027-03-01 12:00Z'])('is no doubt where it cannot cost anything: %s', async (rules) => {
    expect(outcomeOf(await grade(policy(rules), UPLOADS, distrusting))).toEqual({ code: 0, points: BOTH, waiting: [] })
  })

  it('waits for an extension that names nobody, except for those who have one or need none', async () => {
    const extensions = `extensions: {Ann: ${LATER}, Bbo: ${LATER}}`
    const result = await grade(policy(`${MISSED}, ${extensions}`), UPLOADS)
    expect(outcomeOf(result)).toEqual({ code: 1, points: ['Ann hello 4'], waiting: ['Bob'] })
    expect(result.json.problems).toEqual([expect.stringContaining('nobody in the class is called Bbo')])
    expect(outcomeOf(await grade(policy(`${MET}, ${extensions}`), UPLOADS))).toMatchObject({ code: 0, points: BOTH })
  })

  it('waits for a row of times that names nobody, only while somebody has no row', async () => {
    const withRows = (...names: string[]) =>
      grade(
        policy(MET),
        {
          ...UPLOADS,
          'times.csv': `learner,submitted\n${names.map((name) => `${name},2027-03-04 12:00Z\n`).join('')}`,
        },
        (at) => ({ times: [at('times.csv')] }),
      )
    expect(outcomeOf(await withRows('Ann', 'Bbo'))).toEqual({ code: 1, points: ['Ann hello 4'], waiting: ['Bob'] })
    expect(outcomeOf(await withRows('Ann', 'Bob', 'Gus'))).toMatchObject({ code: 0, points: BOTH })
  })
})

it('[GR14] an override that names nobody holds up the lesson, and learners do not read the name', async () => {
  const result = await grade(policy('overrides: {Bbo: {points: 3}}'), UPLOADS)
  expect(outcomeOf(result)).toEqual(NEITHER)
  expect(result.read('results.csv')).toContain('Bob,01-part/01-hello,,,')
  const pages = Object.values(unzipSync(fs.readFileSync(path.join(result.out, 'feedback.zip'))))
  expect(pages.map((page) => /No grade yet|Bbo/.exec(Buffer.from(page).toString())?.[0])).toEqual([
    'No grade yet',
    'No grade yet',
  ])
})

it('[GR14] work that loses points while its edits are discarded gets no grade', async () => {
  const edit = (who: string, file: string) => ({ [`class/${who}/01-hello/${file}`]: 'mine = 1\n' })
  const uploads = {
    [`${HELLO}/lesson.md`]: COURSE[`${HELLO}/lesson.md`]!.replace('points:', 'locked: [greeter/words.py]\npoints:'),
    [`${HELLO}/start/greeter/words.py`]: '',
    ...UPLOADS,
    ...upload('Cy', '01-hello', 2),
    ...edit('Ann', 'greeter/words.py'),
    ...edit('Bob', 'greeter/words.py'),
    ...edit('Cy', 'clock/main.py'),
  }
  expect(outcomeOf(await grade('', uploads))).toEqual({
    code: 1,
    points: ['Ann hello 4', 'Cy hello 2'],
    waiting: ['Bob'],
  })
})

it('[GR14] an unreadable attempt holds back a grade that it could improve', async () => {
  const unreadable = { 'class/Ann/01-hello.zip': 'not a zip', 'class/Bob/01-hello.zip': 'not a zip' }
  expect(outcomeOf(await grade('', { ...UPLOADS, ...unreadable }))).toMatchObject({ code: 1, points: ['Ann hello 4'] })
})

it('[GR6] remembers which cells of a gradebook it has filled in', async () => {
  const withCell = (cell: string, out?: string, yaml = '') =>
    grade(yaml, { ...upload('Bob', '01-hello', out ? 3 : 2), 'book.csv': `Name,Say hello\nBob,${cell}\n` }, (at) => ({
      gradebook: at('book.csv'),
      outOf: 4,
      ...(out && { out }),
    }))
  const { out } = await withCell('')
  const cellOf = async (...args: Parameters<typeof withCell>) => [
    (await withCell(...args)).code,
    fs.readFileSync(path.join(out, 'gradebook.csv'), 'utf8').trim().split(',').at(-1),
  ]
  expect(await cellOf('2', out)).toEqual([0, '3'])
  expect(await cellOf('1', out)).toEqual([1, '1'])
  expect(await cellOf('1', out, policy('overrides: {Bob: {points: 4}}'))).toEqual([0, '4'])
})

describe('[GR8] the withheld folder', () => {
  const read = (files: Record<string, string>) =>
    classOf({ 'class/one/main.py': '', ...files }, { lesson: HELLO, withheld: 'withheld' })

  it.each([
    ['01-hello/test_more.py', 'this file would not be used'],
    ['checks/test_more.py', 'this file would not be used'],
    ['01-hello/checks/more.py', 'pytest would not collect these checks'],
  ])('is refused with checks in %s', async (file, message) => {
    const files = { 'withheld/grading.yaml': '', [`withheld/${file}`]: 'def test_more(lab): pass\n' }
    await expect(read(files)).rejects.toThrow(message)
  })

  it('may spell grading.yaml in capitals', async () => {
    expect((await read({ 'withheld/Grading.YAML': 'seeds: [7]' })).rules.withheld.seeds).toEqual([7])
  })
})
