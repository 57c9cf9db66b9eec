import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { EARLIER_EDITIONS, earlierEditionsText } from '../../src/contract/earlier-editions.ts'
import { selectTextFiles, type Files } from '../../src/contract/files.ts'
import { findSimilarOrWarn, listLessonPrograms, extractLearnerProgram } from '../../src/grading/compare-submissions.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { isKitFile, digestKitFile } from '../../src/grading/export-kit.ts'
import type { GradedLesson } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { selectLearnerFiles } from '../../src/grading/learner-files.ts'
import { MANIFEST, buildExportManifest } from '../../src/lab/export/manifest.ts'
import { exportProject } from '../../src/lab/export/project.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { readArchive } from '../../src/node/archive/read.ts'
import { createZip } from '../../src/node/archive/zip.ts'
import { readKit } from '../../src/node/python-sources.ts'
import { ROOT } from '../../src/node/system/paths.ts'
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

const FIRST_INIT = `"""The checks of a lesson on real machines: pytest here, the services in containers, toxiproxy and a tap between them.

The \`lab\` fixture is the sandbox's own (lab.py, records.py, checks.py are the same files); what it asks for is done by desk.py.
What needs virtual time, or a fault that only a simulated network has, is skipped, with its reason.
"""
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
  return (await findSimilarOrWarn([{ lesson: '', given: listLessonPrograms(graded), handedIn }])).map(
    ({ learners }) => learners,
  )
}

describe("[GR9] a learner's own files", () => {
  it('are told from those of an export by digests that export-kit-digests.ts has to list', () => {
    const missing = Object.entries(kit.plugin).filter(([name, text]) => !isKitFile(`faultline/${name}`, text))
    expect(missing.map(([name, text]) => `${name}: ${digestKitFile(text)}`)).toEqual([])
  })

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
    const { files } = await readArchive(path.join(ROOT, 'tests/page/app/import/exported-by-0.1.0.zip'))
    // The programs in that archive have been emptied.
    const filled = Object.entries({ ...files, 'faultline/__init__.py': FIRST_INIT }).filter(([, text]) => text !== '')
    expect(kit.plugin['__init__.py']).not.toBe(FIRST_INIT)
    expect(Object.keys(selectLearnerFiles(await lessonOf(), Object.fromEntries(filled))).sort()).toEqual([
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
      [`${HELLO}/${EARLIER_EDITIONS}`]: earlierEditionsText([earlier]),
      [`${HELLO}/lesson.md`]: COURSE[`${HELLO}/lesson.md`]!.replace('seeds:', 'draw:\n  who: [sun, moon]\nseeds:'),
      [`${HELLO}/start/greeter/main.py`]: `${STARTER}# drawn_who\n`,
    })
    for (const files of [{ ...start, ...checks }, projectOf(`${STARTER}# moon\n`)])
      expect(selectLearnerFiles(graded, edited(files, onWindows))).toEqual({})
  })

  it('are not the rest of a generated file that learners have formatted or edited', async () => {
    const formatted = edited(downloadOf(RIGHT), (text) => text.replaceAll("'", '"').replaceAll('(\n', '('))
    expect(selectLearnerFiles(await lessonOf(), formatted)).not.toHaveProperty(['faultline/lab.py'])
    const tinkered = { ...downloadOf(RIGHT), 'faultline/lab.py': `${kit.plugin['lab.py']}print(1)\n` }
    expect(await pairsAmong({ a: formatted, b: formatted, c: tinkered, d: tinkered })).toEqual([])
  })

  it.each([
    ['greeter/stock.py', COPIED],
    ['faultline/stock.py', COPIED],
    ['faultline/wire.py', kit.plugin['wire.py'] + COPIED],
  ])("include copied code in %s, even if the export's list claims it", async (name, text) => {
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
      'class/one.zip': createZip(downloadOf(RIGHT)),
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
  })
})
