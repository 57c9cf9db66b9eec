import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { gunzipSync } from 'node:zlib'
import { unpackServedEditions } from '../../../src/contract/served-editions.ts'
import { Archive } from '../../../src/course/lesson/archive/archive.ts'
import { packEdition, unpackEdition } from '../../../src/course/lesson/archive/edition-entries.ts'
import { redrawSitting } from '../../../src/course/sitting/redraw.ts'
import { listEditions, loadEditionWorld } from '../../../src/grading/editions/in-edition.ts'
import { archivePublished } from '../../../src/grading/editions/publish.ts'
import { prepareSittingReplay } from '../../../src/grading/replay-sitting.ts'
import { siteVersions } from '../../../src/node/versions.ts'
import { siteCourse } from '../../../src/publish/site/course.ts'
import { NO_REPORT, SITTING_FILE, type SittingRecord } from '../../../src/contract/sitting.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { MINUTE, planSitting, type SittingLesson } from '../../../src/course/sitting/plan.ts'
import { scoreSitting } from '../../../src/course/sitting/score.ts'
import { folder } from '../../cli/faultline.ts'
import { QUIZ_COURSE, QUIZ_FOLDER, recordOf } from './quiz.ts'

const made: ReturnType<typeof folder>[] = []
afterEach(() => {
  for (const one of made.splice(0)) one.remove()
})

/** The author of a course with one exam. */
function author(more: Record<string, string> = {}) {
  made.push(folder({ ...QUIZ_COURSE, ...more }))
  const root = made.at(-1)!.dir
  const dir = path.join(root, QUIZ_FOLDER)
  const load = async () => ({ ...(await loadLesson(dir)), world: null })
  return {
    root,
    load,
    file: path.join(dir, 'editions.jsonl'),
    publish: () => archivePublished(root),
    edit(name: string, from: string, to: string) {
      fs.writeFileSync(path.join(dir, name), fs.readFileSync(path.join(dir, name), 'utf8').replace(from, to))
    },
    /** A sitting on a site of the course as it is now. */
    async sit(): Promise<SittingRecord> {
      const { lesson } = await load()
      const versions = { ...(await siteVersions(root)), edition: lesson.edition! }
      return recordOf(planSitting(lesson as SittingLesson, { seed: 1 }), { versions })
    },
    find: async (record: SittingRecord) => redrawSitting(record, listEditions(await load()))!,
  }
}

describe('[Z10] finding the edition of a sitting', () => {
  it('gives each sitting the files and the rules under which it was taken', async () => {
    const { publish, edit, sit, find } = author()
    const sittings: SittingRecord[] = []
    const changes: Parameters<typeof edit>[] = [
      ['start/shop/ping.txt', 'pong', 'PONG'],
      ['lesson.md', 'minutes: 10', 'minutes: 20'],
      ['lesson.md', '60%', '90%'],
    ]
    for (const change of changes) {
      await publish()
      sittings.push(await sit())
      edit(...change)
    }
    const found = await Promise.all([...sittings, await sit()].map(find))
    expect(found.map(({ plan }) => [plan.files['shop/ping.txt'], plan.limit / MINUTE, plan.rules.pass])).toEqual([
      ['pong\n', 10, 0.6],
      ['PONG\n', 10, 0.6],
      ['PONG\n', 20, 0.6],
      ['PONG\n', 20, 0.9],
    ])
    expect(new Set(found.map(({ lesson }) => lesson.edition)).size).toBe(4)
  })

  it('counts the points that the edition gave', async () => {
    const { publish, edit, sit, find, file } = author()
    await publish()
    const record = await sit()
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('"repaired":4', '"repaired":9'))
    edit('lesson.md', 'budget: 3', 'budget: 4')
    const { plan } = await find(record)
    expect(scoreSitting(plan, { seen: [], actions: [] }, { handedIn: 0, report: NO_REPORT }).pointsMax).toBe(24)
  })

  it('keeps the outside world of the edition', async () => {
    const world = `import { http, HttpResponse } from 'faultline/world'
      export const handlers = [http.get('http://bank.example/', () => HttpResponse.text('old'))]`
    const { publish, edit, sit, find, load } = author({ [`${QUIZ_FOLDER}/world.ts`]: world })
    await publish()
    const record = await sit()
    edit('world.ts', 'old', 'new')
    const outside = (await loadEditionWorld(await load(), (await find(record)).lesson))!
    const request = { id: 1, method: 'GET', url: 'http://bank.example/', headers: [], body: new Uint8Array() }
    const response = await outside(request)
    expect(new TextDecoder().decode(response!.body)).toBe('old')
  })

  it('does not let a candidate get the rules of a draft by deleting the versions', async () => {
    const { publish, edit, sit, find } = author()
    await publish()
    edit('lesson.md', '60%', '90%')
    expect((await find({ ...(await sit()), versions: undefined })).plan.rules.pass).toBe(0.9)
  })

  it('names the version of the course that is needed', async () => {
    const { edit, sit, load } = author()
    const record = await sit()
    edit('start/shop/ping.txt', 'pong', 'PONG')
    const replay = async (one: SittingRecord) =>
      prepareSittingReplay(await load(), { [SITTING_FILE]: JSON.stringify(one) })
    await expect(replay(record)).rejects.toThrow(`It needs version ${record.versions!.course} of the course`)
    await expect(replay({ ...record, versions: undefined })).rejects.toThrow('It records no version')
  })
})

describe('[Z10] the archive', () => {
  it('grows only by what has changed, and not for texts or solutions', async () => {
    const { publish, edit, file } = author()
    expect(await publish()).toContain('Commit the archives')
    const lines = (): number => fs.readFileSync(file, 'utf8').split('\n').length
    const before = lines()
    edit('lesson.md', 'Say the words', 'Say them')
    edit('tasks/hi/solution.diff', '+drawn_sign', '+MODEL_ANSWER')
    expect(await publish()).toBe('')
    edit('start/shop/ping.txt', 'pong', 'PONG')
    await publish()
    // The edition, its list of files, and the changed file.
    expect(lines()).toBe(before + 3)
    expect(fs.readFileSync(file, 'utf8')).not.toContain('MODEL_ANSWER')
  })

  it('gives the site the earlier editions, with their mails and without solutions', async () => {
    const { root, publish, edit } = author()
    edit('start/shop/ping.txt', 'pong', 'EARLIER')
    edit('tasks/hi/solution.diff', '+drawn_sign', '+MODEL_ANSWER')
    await publish()
    edit('start/shop/ping.txt', 'EARLIER', 'pong')
    edit('tasks/hi/task.yaml', 'It should say', 'Please say')
    const { files, problems } = await siteCourse(root)
    expect(problems).toEqual([])
    const served = gunzipSync(files.get(`${QUIZ_FOLDER}/earlier-editions.json.gz`) as Uint8Array).toString()
    const [earlier, ...others] = unpackServedEditions(JSON.parse(served))
    expect([earlier!.start['shop/ping.txt'], others]).toEqual(['EARLIER\n', []])
    expect(earlier!.mails!['hi']!.text).toContain('It should say')
    expect(served).not.toContain('MODEL_ANSWER')
  })

  it('gives back any files, also after an editor has changed its line endings', async () => {
    const { load, file } = author()
    const current = (await load()).current!
    const files = fc.dictionary(fc.stringMatching(/^[a-z]{1,5}\/[a-z]{1,5}$/), fc.string({ unit: 'binary' }))
    await fc.assert(
      fc.property(files, (start) => {
        fs.rmSync(file, { force: true })
        const written = new Archive(file)
        written.add(packEdition(written, { ...current, start }))
        fs.writeFileSync(file, `\uFEFF${written.text().replaceAll('\n', '\r\n')}`)
        const read = new Archive(file)
        expect(read.all('edition').map((entry) => unpackEdition(read, entry))).toEqual([{ ...current, start }])
      }),
      { seed: 1, numRuns: 30 },
    )
  })
})
