import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { selectTextFiles, type Files } from '../../src/contract/files.ts'
import {
  findSimilarInThread,
  listLessonPrograms,
  extractLearnerProgram,
} from '../../src/grading/compare-submissions.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { explainReservedFiles } from '../../src/grading/exported-files.ts'
import { buildCheckRequest, type GradedLesson } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { selectLearnerFiles } from '../../src/grading/learner-files.ts'
import { MANIFEST, buildExportManifest } from '../../src/lab/export/manifest.ts'
import { exportProject } from '../../src/lab/export/project.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { readArchive } from '../../src/node/archive/read.ts'
import { createZip } from '../../src/node/archive/zip.ts'
import { readKit } from '../../src/node/python-sources.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { earlierEditionsText } from '../cli/course.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { HELLO } from './made-up.ts'
import { COURSE, mainOf, projectOf } from './platforms/course.ts'

const kit = await readKit()
const [STARTER, RIGHT] = [mainOf('01-hello', 'starter'), mainOf('01-hello', 'right')]
const CHECKS = { 'checks/test_greeter.py': COURSE[`${HELLO}/checks/test_greeter.py`]! }
const COPIED = `
def reserve(orders, reserved, item, quantity=1):
    free = sum(order["quantity"] for order in orders if order["item"] == item) - reserved.get(item, 0)
    if free < quantity:
        waiting = [name for name, count in reserved.items() if count > free and name != item]
        return {"reserved": 0, "waiting": sorted(waiting)[:3]}
    reserved[item] = reserved.get(item, 0) + quantity
    for order in reversed(orders):
        if order["item"] == item and free > 0:
            taken = min(free, order["quantity"])
            order["quantity"] -= taken
            free -= taken
    return {"reserved": quantity, "left": free - quantity}
`

/** What "Download the project" gives a learner who has written `main`. */
function downloadOf(main: string): Record<string, string> {
  const files = projectOf(main)
  const exported = { title: 'Say hello', files, lab: readLab(files).lab!, checks: CHECKS, faults: [], hasWorld: false }
  return selectTextFiles(exportProject(exported, kit))
}
const edited = (files: Record<string, string>, edit: (text: string) => string): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, edit(text)]))
const onWindows = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`

function made(files: Record<string, string | Uint8Array>): string {
  const { dir, remove } = folder({ ...COURSE, ...files })
  onTestFinished(remove)
  return dir
}
const lessonOf = async (changes: Record<string, string> = {}): Promise<GradedLesson> =>
  (await (await loadGradedLessons(made(changes), undefined)).with(NOTHING_WITHHELD)).get('01-part/01-hello')!

/** Compares as the school does. */
async function pairsAmong(submissions: Record<string, Files>): Promise<string[][]> {
  const graded = await lessonOf()
  const handedIn = Object.entries(submissions).map(([learner, files]) => ({
    learner,
    program: extractLearnerProgram(graded, files),
  }))
  return (await findSimilarInThread([{ lesson: '', given: listLessonPrograms(graded), handedIn }])).map(
    ({ learners }) => learners,
  )
}

describe("[GR9] a learner's own files", () => {
  it('are none in an untouched download, whatever its line endings', async () => {
    const graded = await lessonOf()
    expect(selectLearnerFiles(graded, downloadOf(STARTER))).toEqual({})
    expect(selectLearnerFiles(graded, edited(downloadOf(STARTER), onWindows))).toEqual({})
    const dockerfile = { 'greeter/Dockerfile': 'FROM python\n' }
    expect(selectLearnerFiles(graded, { ...downloadOf(RIGHT), ...dockerfile })).toEqual({
      ...dockerfile,
      'greeter/main.py': RIGHT,
    })
  })

  it('are not what the first release added to a download', async () => {
    const { files } = await readArchive(path.join(ROOT, 'tests/page/playground/import/exported-by-0.1.0.zip'))
    expect(Object.keys(selectLearnerFiles(await lessonOf(), files)).sort()).toEqual([
      'checks/test_shop.py',
      'compose.yaml',
      'orders/main.py',
    ])
  })

  it('are not the starter of another edition or variant', async () => {
    const start = projectOf(STARTER + COPIED)
    const checks = { 'checks/helper.py': COPIED }
    const earlier = { start, checks, asked: ['greeter/main.py'], seeds: [1], points: 4, guards: [] }
    const graded = await lessonOf({
      [`${HELLO}/earlier-editions.json`]: earlierEditionsText([earlier]),
      [`${HELLO}/lesson.md`]: COURSE[`${HELLO}/lesson.md`]!.replace('seeds:', 'draw:\n  who: [sun, moon]\nseeds:'),
      [`${HELLO}/start/greeter/main.py`]: `${STARTER}# drawn_who\n`,
    })
    for (const files of [{ ...start, ...checks }, projectOf(`${STARTER}# moon\n`)])
      expect(selectLearnerFiles(graded, edited(files, onWindows))).toEqual({})
  })

  it('are not the programs in a second copy of the download', async () => {
    const copy = Object.entries(downloadOf(STARTER)).map(([name, text]) => [`backup/${name}`, text])
    const files = { ...downloadOf(STARTER), ...Object.fromEntries(copy) }
    expect(
      Object.keys(selectLearnerFiles(await lessonOf(), files)).filter((name) => name.includes('faultline/')),
    ).toEqual([])
  })

  it("include copied code, even if the export's list claims it", async () => {
    const [name, text] = ['greeter/stock.py', COPIED]
    const hidden = {
      ...downloadOf(RIGHT),
      [name]: text,
      [MANIFEST]: JSON.stringify(buildExportManifest('', { [name]: text })),
    }
    expect(selectLearnerFiles(await lessonOf(), hidden)).toHaveProperty([name])
    expect(await pairsAmong({ author: projectOf(RIGHT + COPIED), copier: hidden, other: downloadOf(RIGHT) })).toEqual([
      ['author', 'copier'],
    ])
  })

  it('are found in files that would keep a careless pattern busy for ever', async () => {
    const list = `# All that the sandbox has, in its versions.\n${'a==b==c\n'.repeat(100)}!`
    const files = { 'faultline/lab.json': '', 'faultline/tap.json': '', 'requirements.txt': list }
    expect(Object.keys(selectLearnerFiles(await lessonOf(), files))).toEqual(['requirements.txt'])
  })

  it('are all that `faultline grade` compares and shows', { timeout: 120_000 }, async () => {
    const dir = made({
      'class/one.zip': createZip({ ...downloadOf(RIGHT), 'faultline/stock.py': COPIED }),
      'class/two.zip': createZip(edited(downloadOf(STARTER), (text) => text.replaceAll('\n', '\r\n'))),
    })
    const { code, stderr } = await faultline(dir, 'grade', 'class', '--lesson', HELLO, '--out', 'out', '--jobs', '1')
    expect(code, stderr).toBe(0)
    expect(JSON.parse(fs.readFileSync(path.join(dir, 'out/results.json'), 'utf8')).similar).toEqual([])
    const pages = Object.values(unzipSync(fs.readFileSync(path.join(dir, 'out/feedback.zip')))).map((page) =>
      strFromU8(page),
    )
    expect(pages.map((page) => page.match(/(?<=<figcaption>)[^<]*/g))).toEqual([['greeter/main.py'], null])
    expect(pages.join()).not.toContain('does not ask for changes')
    expect(pages.map((page) => page.match(/Not graded: \S+/g))).toEqual([['Not graded: faultline/stock.py.'], null])
  })
})

describe('[GR9] the folder faultline/', () => {
  const namedIn = async (files: Files): Promise<string[]> =>
    explainReservedFiles((await lessonOf()).lesson, files).flatMap(
      (note) => note.match(/[\w/]*faultline\/\w+\.\w+/g) ?? [],
    )
  const runOf = async (graded: GradedLesson, files: Files): Promise<string[]> =>
    Object.keys((await buildCheckRequest(graded, files)).run.files).filter((name) => name.includes('faultline/'))

  it.each(['faultline/stock.py', 'faultline/wire.py', 'greeter/faultline/stock.py'])(
    'is neither run nor compared, and %s is named',
    async (name) => {
      const files = { ...downloadOf(RIGHT), [name]: COPIED }
      expect(await runOf(await lessonOf(), files)).toEqual([])
      expect(selectLearnerFiles(await lessonOf(), files)).toEqual({ 'greeter/main.py': RIGHT })
      expect(await namedIn(files)).toEqual([name])
      expect(await namedIn({ ...projectOf(RIGHT), [name]: COPIED })).toEqual([name])
    },
  )

  it('needs no note in an untouched download, whatever its line endings', async () => {
    expect(await namedIn(downloadOf(RIGHT))).toEqual([])
    expect(await namedIn(edited(downloadOf(RIGHT), onWindows))).toEqual([])
  })

  it("has only the learner's files named in a download of the first release", async () => {
    const { files } = await readArchive(path.join(ROOT, 'tests/page/playground/import/exported-by-0.1.0.zip'))
    expect(await namedIn({ ...files, 'faultline/stock.py': COPIED })).toEqual(['faultline/stock.py'])
  })

  it.each([
    ['inside a hidden one', '.github/faultline/stock.py', {}],
    ['of a lesson that has files there', 'faultline/stock.py', { [`${HELLO}/solution/faultline/shelf.py`]: 'A = 1\n' }],
  ])('is an ordinary folder %s', async (_where, name, changes) => {
    const [graded, files] = [await lessonOf(changes), { ...projectOf(RIGHT), [name]: COPIED }]
    expect(await runOf(graded, files)).toEqual([name])
    expect(selectLearnerFiles(graded, files)).toHaveProperty([name])
    expect(explainReservedFiles(graded.lesson, files)).toEqual([])
  })

  it('is left out by `faultline test` too', { timeout: 120_000 }, async () => {
    const mine = Object.entries({ ...downloadOf(RIGHT), 'faultline/stock.py': COPIED })
    const dir = made(Object.fromEntries(mine.map(([name, text]) => [`mine/${name}`, text])))
    const { code, stderr } = await faultline(dir, 'test', 'mine', '--lesson', HELLO)
    expect(stderr.match(/faultline\/\w+\.\w+/g)).toEqual(['faultline/stock.py'])
    expect(code, stderr).toBe(0)
  })
})
