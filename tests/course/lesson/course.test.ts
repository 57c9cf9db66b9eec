import path from 'node:path'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { parseDocument, stringify } from 'yaml'
import { placeSecondHalves } from '../../../src/cli/new/split-lessons.ts'
import { selectCoreLessons, listCourseEditions } from '../../../src/contract/course-editions.ts'
import { readCourse } from '../../../src/course/lesson/course.ts'
import { textOfCourse } from '../../../src/course/lesson/course-text.ts'
import { readDraw } from '../../../src/course/lesson/draw-variants.ts'
import { loadLesson, loadLessons } from '../../../src/course/lesson/load.ts'
import { resolveOutline } from '../../../src/course/lesson/outline.ts'
import { lesson, splitCourse } from '../../cli/course.ts'
import { folder } from '../../cli/faultline.ts'
import { NumberedEditions } from '../../../src/course/lesson/archive/numbered-editions.ts'
import { ROOT } from '../../../src/node/system/paths.ts'

const made: ReturnType<typeof folder>[] = []
afterEach(() => made.splice(0).forEach((one) => one.remove()))

const own = (id: string, text = ''): Record<string, string> =>
  Object.fromEntries(
    Object.entries(lesson({ 'lesson.md': lesson()['lesson.md']! + text })).map(([name, file]) => [
      `lessons/${id}/${name}`,
      file,
    ]),
  )
const MINE = { 'lessons/01-mine/module.yaml': 'title: Mine\n', ...own('01-mine/01-hello') }

function courseOf(yaml: string, files: Record<string, string> = {}): string {
  made.push(folder({ 'lessons/course.yaml': yaml, ...files }))
  return made.at(-1)!.dir
}
const placesIn = (dir: string): string[] => {
  const { lessons, problems } = readCourse(dir)
  expect(problems).toEqual([])
  return lessons.map(({ id, part, order }) => `${part.order}.${order} ${part.id} ${id}`)
}
const htmlOf = (sections: { html: string }[] = []): string => sections.map(({ html }) => html).join('')
const TIMEOUTS = '04-resilience/01-timeouts'

describe('[D8] the parts of a course.yaml', () => {
  const MIXED = `parts:
  - part: faultline/observability
    without: [traces, 04-alerts, 05-observability/05-culprit, dashboard, project-5]
  - part: mine
    title: Renamed
    lessons:
      - {lesson: faultline/timeouts, title: Give up in time}
      - hello
  - title: Week 3
    opening: After [hello](lesson:hello).
    lessons: [faultline/01-rest-apis/02-errors]
`

  it("choose, order and number built-in lessons and the course's own", () => {
    expect(placesIn(courseOf(MIXED, { ...MINE, ...own('05-observability/02-extra') }))).toEqual([
      '1.1 05-observability 05-observability/01-logs',
      '1.2 05-observability 05-observability/02-extra',
      '1.3 05-observability 05-observability/02-metrics',
      `2.1 01-mine ${TIMEOUTS}`,
      '2.2 01-mine 01-mine/01-hello',
      '3.1 week-3 01-rest-apis/02-errors',
    ])
  })

  it('change titles and openings, and leave the rest of a lesson as it is', async () => {
    const loaded = await loadLessons(courseOf(`edition: ${new NumberedEditions(ROOT).latest}\n${MIXED}`, MINE))
    expect(loaded.flatMap(({ problems }) => problems)).toEqual([])
    expect(loaded.map(({ lesson }) => lesson.part.title)).toEqual([
      'Observability',
      'Observability',
      'Renamed',
      'Renamed',
      'Week 3',
    ])
    const [chosen, original] = [loaded[2]!.lesson, (await loadLesson(path.join('lessons', TIMEOUTS))).lesson]
    expect([chosen.title, chosen.prose[0]!.title]).toEqual(['Give up in time', 'Give up in time'])
    const { start, solution, checks, guards } = original
    expect(chosen).toMatchObject({ start, solution, checks, guards })
    expect(htmlOf(loaded[0]!.opening)).toContain('The shop is slow today')
    expect(htmlOf(loaded[4]!.opening)).toContain('#/lesson/01-mine/01-hello')
  })

  it('are read as people save and paste them', () => {
    const yaml = '\uFEFFparts:\r\n  - part: lessons/01-mine/\r\n    lessons: [lessons\\01-mine\\01-hello]\r\n'
    expect(placesIn(courseOf(yaml, MINE))).toEqual(['1.1 01-mine 01-mine/01-hello'])
  })

  it('leave out drafts, which can still be loaded', async () => {
    const dir = courseOf('parts: [mine]\ndrafts: [later]\n', { ...MINE, ...own('01-mine/02-later') })
    expect(placesIn(dir)).toEqual(['1.1 01-mine 01-mine/01-hello'])
    expect((await loadLesson(path.join(dir, 'lessons/01-mine/02-later'))).problems).toEqual([])
  })

  it("can put the course's own version in the place of a built-in lesson", () => {
    const yaml = 'parts: [{part: faultline/resilience, without: [faultline/timeouts]}]'
    const { lessons, problems } = readCourse(courseOf(yaml, own(TIMEOUTS)))
    expect(problems).toEqual([])
    expect(lessons.slice(0, 2)).toMatchObject([{ id: TIMEOUTS, isBuiltIn: false }, { isBuiltIn: true }])
  })

  const inMine = (more: string): string => `- part: mine\n  lessons:\n  - hello\n  - ${more}`
  it.each([
    [inMine('faultline/timeout'), 5, /no lesson faultline\/timeout Did you mean faultline\/timeouts\?/],
    [inMine('retries'), 5, /no lesson retries Did you mean faultline\/retries\?/],
    [inMine('01-hello'), 5, /listed twice, here and on line 4 .*Keep one/],
    [inMine('{lesson: faultline/retries, titel: X}'), 5, /`titel` is not a valid key here Did you mean `title`/],
    [inMine('7'), 5, /this value is not valid here Its lessons, in order/],
    [`${inMine('faultline/retries')}\n- faultline/resilience`, 6, /listed twice.*add `without: \[retries\]`/],
    ['- mine\n- faultline/resiliance', 3, /no part .* Did you mean faultline\/resilience\?/],
    ['- mine\n- faultline/timeouts', 3, /is a lesson, not a part/],
    ['- mine\n- 01-mine', 3, /two parts have the id 01-mine; the other is on line 2/],
    ['- mine\n- part: faultline/models\n  without: [cannary]', 4, /no lesson in 07-models .* Did you mean canary\?/],
    ['- part: mine\n  lessons: [hello]\n  without: [hello]', 4, /both `lessons` and `without`/],
    ['- mine\n- lessons: [faultline/retries]', 3, /does not say which part/],
    ['- mine\n- {title: 週, lessons: [faultline/retries]}', 3, /needs an id/],
    ['- faultline/models', 1, /01-mine\/01-hello is not in any part Add 01-mine to `parts`.*drafts/],
    ['- part: mine\n  lessons: [faultline/retries]', 2, /is not in any part Add 01-mine\/01-hello to the `lessons`/],
    ['- mine\nedition: "2"', 3, /this must be a number, without quotes/],
    ['- mine\nedition: 1.5', 3, /this must be a whole number/],
    ['- mine\ndrafts: hello', 3, /this must be a list, not text/],
    ['- mine\ndrafts:', 3, /this must be a list, but it is empty/],
    ['- mine\ndrafts: [helo]', 3, /no folder of yours named helo Did you mean hello\?/],
  ])('name the line, the cause and the way out: %j', (parts, line, said) => {
    const { problems } = readCourse(courseOf(`parts:\n${parts}\n`, MINE))
    expect(problems).toMatchObject([{ file: 'course.yaml', line }])
    expect(`${problems[0]!.message} ${problems[0]!.help}`).toMatch(said)
  })

  it('refuse two lessons or two parts with one id', () => {
    expect(readCourse(courseOf('parts: [faultline/resilience]', own(TIMEOUTS))).problems).toMatchObject([
      { message: expect.stringContaining('same id'), help: expect.stringContaining('without: [faultline/timeouts]') },
    ])
    const both = courseOf('parts: [rest-apis, faultline/rest-apis]', own('01-rest-apis/01-hello'))
    expect(readCourse(both).problems).toMatchObject([{ help: expect.stringContaining('Rename your own part') }])
  })

  it('never give a lesson two places, and never lose one of the course’s own in silence', async () => {
    const lessons = { own: ['1-a/1-x', '1-a/2-y', '2-b/1-z'], builtIn: ['2-b/1-z', '2-b/2-w', '3-c/1-x'] }
    const available = { lessons, parts: { own: ['1-a', '2-b'], builtIn: ['2-b', '3-c'] } }
    const name = (...names: string[]) => fc.constantFrom(...names, ...names.map((one) => `faultline/${one}`))
    const names = fc.array(name('x', 'y', 'z', 'w', '1-a/1-x'), { minLength: 1, maxLength: 3 })
    const entry = fc.record({ part: name('a', 'b', 'c'), lessons: names, without: names }, { requiredKeys: ['part'] })
    const property = fc.property(fc.array(entry, { minLength: 1, maxLength: 3 }), (entries) => {
      const { parts, problems, omissions } = resolveOutline({ parts: entries }, available, () => 1)
      const placed = parts.flatMap((part) => part.lessons)
      expect(new Set(placed.map(({ id }) => id)).size, stringify(entries)).toBe(placed.length)
      if (problems.length > 0 || entries.some(({ without }) => without)) return
      expect(placed.filter(({ isBuiltIn }) => !isBuiltIn).length + omissions.length).toBe(lessons.own.length)
    })
    await fc.assert(property, { seed: 1, numRuns: 2000 })
  })
})

describe('[D9] a link to a lesson', () => {
  const withText = async (text: string, yaml = 'parts: [{part: mine, lessons: [hello, faultline/timeouts]}]') =>
    loadLessons(courseOf(yaml, { ...MINE, ...own('01-mine/01-hello', text) }))

  it('becomes plain text if the lesson was left out', async () => {
    const [mine, timeouts] = await withText('See [the *next* one](lesson:timeouts) and [more *of* it](lesson:retries).')
    expect(htmlOf(mine!.lesson.prose)).toContain(
      `data-lesson="${TIMEOUTS}">the <em>next</em> one</a> and more <em>of</em> it.`,
    )
    expect(mine).toMatchObject({ problems: [], unlinked: ['04-resilience/02-retries'] })
    expect(timeouts!.unlinked).toContain('02-one-to-many/05-blocking-the-loop')
    expect(htmlOf(timeouts!.lesson.prose)).not.toMatch(/lesson[:/]/)
  })

  it('is a mistake if there is no such lesson, but one that does not prevent grading', async () => {
    const [mine] = await withText('See [it](lesson:retrys).')
    expect(mine).toMatchObject({ fatal: [], problems: [{ file: 'lesson.md', message: 'there is no lesson retrys' }] })
  })

  it("means a built-in lesson in a built-in text, even if one of the course's own has that name", async () => {
    const yaml = 'parts: [{title: All, lessons: [faultline/timeouts, blocking-the-loop]}]'
    const [timeouts] = await loadLessons(courseOf(yaml, own('01-mine/01-blocking-the-loop')))
    expect(timeouts).toMatchObject({ problems: [] })
    expect(htmlOf(timeouts!.lesson.prose)).not.toContain('01-mine')
  })

  it('becomes plain text in a copy of a built-in lesson, in a course without `parts`', async () => {
    const files = { 'lessons/04-resilience/module.yaml': 'title: A copy', ...own(TIMEOUTS, '[More](lesson:retries)') }
    expect(await loadLessons(courseOf('', files))).toMatchObject([{ problems: [], unlinked: [expect.anything()] }])
  })
})

describe('[D10] a built-in lesson', () => {
  const ONE = 'parts: [{title: One, lessons: [faultline/timeouts]}]\n'

  it('keeps its template and its guards, unless the course turns guards off', async () => {
    const other = { 'sandbox-templates/fastapi-pair/compose.yaml': 'services: {}' }
    const [kept] = await loadLessons(courseOf(ONE, other))
    expect(kept!.problems).toEqual([])
    expect(kept!.lesson.guards!.length).toBeGreaterThan(0)
    expect((await loadLessons(courseOf(`${ONE}guards: false`)))[0]!.lesson.guards).toBeUndefined()
  })

  it('brings the terms that it uses, unless the course explains them itself', async () => {
    const dir = courseOf(ONE, { 'lessons/glossary.yaml': 'terms: [{term: Timeout, means: Ours.}]' })
    const { glossary, problems } = textOfCourse(readCourse(dir), await loadLessons(dir))
    expect(problems).toEqual([])
    expect(glossary.terms.filter(({ id }) => id === 'timeout')).toMatchObject([{ means: 'Ours.', lessons: [TIMEOUTS] }])
    expect(glossary.terms.length).toBeGreaterThan(1)
    expect(glossary.terms.filter(({ lessons }) => lessons.length === 0)).toEqual([])
  })
})

describe('[D13] the order in a module.yaml', () => {
  const ordered = (order: string) => ({
    ...MINE,
    ...own('01-mine/02-next'),
    ...own('01-mine/03-last'),
    'lessons/01-mine/module.yaml': `title: Mine\norder: [${order}]\n`,
  })

  it.each(['', 'parts: [mine]\n'])('moves lessons without renaming them, with the course.yaml %j', (yaml) =>
    expect(placesIn(courseOf(yaml, ordered('03-last')))).toEqual([
      '1.1 01-mine 01-mine/03-last',
      '1.2 01-mine 01-mine/01-hello',
      '1.3 01-mine 01-mine/02-next',
    ]),
  )

  it('holds in a course that chooses the built-in part', () =>
    expect(placesIn(courseOf('parts: [faultline/one-to-many]\n'))[1]).toMatch(/05-blocking-the-loop$/))

  const moved = (before: string) => ({
    ...MINE,
    ...own('02-late/01-new'),
    'lessons/02-late/module.yaml': `title: Late\nbefore: ${before}\n`,
  })

  it('moves a part without renaming it', () =>
    expect(placesIn(courseOf('', moved('01-mine')))).toEqual([
      '1.1 02-late 02-late/01-new',
      '2.1 01-mine 01-mine/01-hello',
    ]))

  it('must name another part to move before', async () => {
    const { problems } = await loadLesson(path.join(courseOf('', moved('mine')), 'lessons/02-late/01-new'))
    expect(problems).toMatchObject([
      { line: 2, message: 'there is no other part mine', help: expect.stringContaining('01-mine') },
    ])
  })

  it('must name lessons of the part', async () => {
    const { problems } = await loadLesson(path.join(courseOf('', ordered('last')), 'lessons/01-mine/01-hello'))
    expect(problems).toMatchObject([
      { line: 2, message: 'there is no lesson last', help: expect.stringContaining('03-last') },
    ])
  })
})

describe('[D15] further study', () => {
  const PARTS = 'parts: [faultline/resilience, mine]\n'

  it('is named by lesson or by part, with or without the prefix', () => {
    const { further, problems } = readCourse(courseOf(`${PARTS}further: [faultline/timeouts, retries, mine]\n`, MINE))
    expect([[...further], problems]).toEqual([[TIMEOUTS, '04-resilience/02-retries', '01-mine/01-hello'], []])
  })

  it('with a misspelt name is reported by its line, and does not prevent grading', () => {
    const { problems, fatal } = readCourse(courseOf(`${PARTS}further:\n  - mine\n  - timeout\n`, MINE))
    expect(problems).toMatchObject([
      { line: 4, message: 'the course has no part or lesson timeout', help: 'Did you mean timeouts?' },
    ])
    expect(fatal).toEqual([])
  })
})

it('[D25] [D26] a lesson knows when it joined or left the core path, and whether it tests out of its part', async () => {
  const files = { ...MINE, ...own('01-mine/02-more'), ...own('01-mine/03-last') }
  const yaml = 'further: [more]\nfurtherBefore: {2027-01-01: [hello], 2027-02-01: [hello, more]}\ntestOut: [last]\n'
  const lessons = (await loadLessons(courseOf(yaml, files))).map((one) => one.lesson)
  const names = (edition: string) => selectCoreLessons(lessons, edition).map(({ order }) => order)
  expect(listCourseEditions(lessons).map((edition) => [edition, ...names(edition)])).toEqual([
    ['2027-02-01', 1, 3],
    ['2027-01-01', 3],
    ['', 2, 3],
  ])
  expect(lessons.map(({ testsOut }) => testsOut)).toEqual([undefined, undefined, true])
})

it.each([
  ['testOut: [mine]', 'mine is a part, not a lesson'],
  ['testOut: [hello]\nfurther: [hello]', 'hello is further study'],
  ['testOut: [hello, more]', '01-mine/01-hello already tests out of the part 01-mine'],
  ['furtherBefore: {2027-01-01: [gone]}', 'the course has no part or lesson gone'],
])('[D25] [D26] reports %j', (yaml, message) => {
  expect(readCourse(courseOf(yaml, { ...MINE, ...own('01-mine/02-more') })).problems).toMatchObject([
    { line: 1, message },
  ])
})

describe('[D27] a short course', () => {
  const FILES = { ...MINE, ...own('01-mine/02-more'), ...own('01-mine/03-last') }
  const DRILL = 'parts: [mine, {title: End, lessons: [faultline/incident-drill]}]\n'

  it('marks its lessons', async () => {
    const lessons = await loadLessons(courseOf('shortCourse: {lessons: [hello, last]}', FILES))
    expect(lessons.map((one) => [one.lesson.isInShortCourse, ...one.problems])).toEqual([[true], [undefined], [true]])
  })

  it.each([
    ['lessons:\n    - hello\n    - mor', 5, 'the course has no part or lesson mor', 'Did you mean more?'],
    ['lessons:\n    - mine\n    - more', 5, 'more is already in the short course', 'once'],
    ['lessons:\n    - last\n    - hello', 5, 'hello comes before 01-mine/03-last in the course', 'order'],
    ['lessons: [mine, incident-drill]', 2, 'the short course has every lesson', 'Leave some out'],
    ['lessons: [hello]\n  tasks: [x]', 4, 'the short course ends with 01-mine/01-hello, which has no tasks', 'drill'],
    ['lessons: [incident-drill]\n  tasks: [x]', 4, '08-capstone/01-incident-drill has no task x', 'lost-update'],
  ])('reports %j, and does not prevent grading', (yaml, line, message, help) => {
    const { problems, fatal } = readCourse(courseOf(`${DRILL}shortCourse:\n  ${yaml}\n`, FILES))
    expect(problems).toMatchObject([{ line, message, help: expect.stringContaining(help) }])
    expect(fatal).toEqual([])
  })
})

it('[D31] [A26] a course marks the lessons of its on-call path, and gives each its skills', async () => {
  const files = { ...MINE, ...own('01-mine/02-more') }
  const lessons = await loadLessons(courseOf('onCall: [more]\nskills: {HTTP: [mine], Kafka: [more]}', files))
  expect(lessons.map(({ lesson, problems }) => [lesson.isOnCall, lesson.skills, ...problems])).toEqual([
    [undefined, ['HTTP']],
    [true, ['HTTP', 'Kafka']],
  ])
  expect(readCourse(courseOf('onCall: [gone]\nskills:\n  Kafka: [lost]', files)).problems).toMatchObject([
    { line: 1, message: 'the course has no part or lesson gone' },
    { line: 3, message: 'the course has no part or lesson lost' },
  ])
})

describe('[D24] the second half of a split lesson', () => {
  const secondOf = async (files: Record<string, string>) => (await loadLessons(courseOf('', files)))[1]!

  it('knows a check that has moved to it', async () => {
    expect(await secondOf(splitCourse())).toMatchObject({ lesson: { movedCheck: 'test_status' }, problems: [] })
  })

  it.each([
    [splitCourse('added: 2026-12-31\nsplitFrom: 01-part/09-none'), 'there is no other lesson 01-part/09-none'],
    [splitCourse('splitFrom: 01-part/01-hello'), '`splitFrom` needs `added`'],
    [splitCourse(undefined, { isArchived: false }), 'no check has moved here'],
  ])('tells an author about mistake %#', async (files, words) => {
    expect((await secondOf(files)).problems).toMatchObject([
      { key: 'splitFrom', message: expect.stringContaining(words) },
    ])
  })

  it('cannot be the origin of its own first half', async () => {
    const files = splitCourse()
    const first = 'lessons/01-part/01-hello/lesson.md'
    files[first] = files[first]!.replace('minutes:', 'added: 2027-01-03\nsplitFrom: 01-part/02-hello\nminutes:')
    expect((await secondOf(files)).problems).toMatchObject([{ message: expect.stringContaining('is itself split') }])
  })

  it('is chosen where a course chooses the first, and left out where it leaves that out', () => {
    const yaml = `parts:
  - {part: faultline/resilience, without: [timeouts, retries]}
  - {title: Mine, lessons: [faultline/logs, faultline/traces]}
  - {part: faultline/serverless, without: [functions]}
`
    const course = readCourse(courseOf(yaml))
    const document = parseDocument(yaml)
    placeSecondHalves(document, course, [
      { first: '05-observability/01-logs', second: '05-observability/08-more-logs' },
      { first: TIMEOUTS, second: '04-resilience/09-more-timeouts' },
      { first: '06-serverless/05-cost', second: '06-serverless/09-more-cost' },
    ])
    expect(document.toJS().parts).toMatchObject([
      { without: ['timeouts', 'retries', 'faultline/more-timeouts'] },
      { lessons: ['faultline/logs', 'faultline/more-logs', 'faultline/traces'] },
      { without: ['functions'] },
    ])
  })
})

it('[D20] finds a template and drawn values however the frontmatter is written', () => {
  const text = '--- \ntemplate: "fastapi-pair"\n"draw": {item: [cup, pot]}\n---\n'
  const archive = new NumberedEditions(courseOf('', { 'lessons/01-mine/01-hello/lesson.md': text }))
  expect(archive.foldersOf(1, '01-mine/01-hello')).toContain('sandbox-templates/fastapi-pair')
  expect(readDraw({ 'lesson.md': text })).toEqual({ item: ['cup', 'pot'] })
})
