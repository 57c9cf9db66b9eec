import fs from 'node:fs'
import path from 'node:path'
import fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { getCourseArchivePath, readArchive, writeArchive } from '../../../src/grading/editions/archive.ts'
import { archiveEditions, loadSittingEditions, siteVersions } from '../../../src/grading/editions/course.ts'
import { findEdition, importEditionWorld } from '../../../src/grading/editions/find.ts'
import { siteCourse } from '../../../src/publish/site/course.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { NO_REPORT, type SittingRecord } from '../../../src/contract/sitting.ts'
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
  const load = async () => (await loadLesson(dir)).lesson as Lesson & SittingLesson
  return {
    root,
    file: getCourseArchivePath(root),
    publish: async () => archiveEditions(root, [await load()]),
    edit(name: string, from: string, to: string) {
      fs.writeFileSync(path.join(dir, name), fs.readFileSync(path.join(dir, name), 'utf8').replace(from, to))
    },
    /** A sitting on a site of the course as it is now. */
    async sit(): Promise<SittingRecord> {
      const lesson = await load()
      const { editions, ...versions } = await siteVersions(root, [lesson])
      return recordOf(planSitting(lesson, { seed: 1 }), { versions: { ...versions, edition: editions[lesson.id]! } })
    },
    async find(record: SittingRecord) {
      const lesson = await load()
      return findEdition(record, lesson, await loadSittingEditions(lesson, dir))
    },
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
    expect(found.map(({ earlier }) => earlier !== null)).toEqual([true, true, true, false])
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
    const { publish, edit, sit, find } = author({ [`${QUIZ_FOLDER}/world.ts`]: world })
    await publish()
    const record = await sit()
    edit('world.ts', 'old', 'new')
    const outside = (await importEditionWorld((await find(record)).earlier!))!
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
    const { edit, sit, find } = author()
    const record = await sit()
    edit('start/shop/ping.txt', 'pong', 'PONG')
    await expect(find(record)).rejects.toThrow(`It needs version ${record.versions!.course} of the course`)
    await expect(find({ ...record, versions: undefined })).rejects.toThrow('It names no version')
  })
})

describe('[Z10] the archive', () => {
  it('grows only by what has changed, and not for texts or solutions', async () => {
    const { publish, edit, file } = author()
    expect(await publish()).toContain('Commit the file')
    const lines = (): number => fs.readFileSync(file, 'utf8').split('\n').length
    const before = lines()
    edit('lesson.md', 'Say the words', 'Say them')
    edit('tasks/hi/task.yaml', 'It should say', 'Please say')
    edit('tasks/hi/solution.diff', '+drawn_sign', '+MODEL_ANSWER')
    expect(await publish()).toBe('')
    edit('start/shop/ping.txt', 'pong', 'PONG')
    await publish()
    // The edition, its list of files, and the changed file.
    expect(lines()).toBe(before + 3)
    expect(fs.readFileSync(file, 'utf8')).not.toContain('MODEL_ANSWER')
  })

  it('stays off the site, which gets only the id of the current edition', async () => {
    const { root, publish, edit, sit } = author()
    edit('start/shop/ping.txt', 'pong', 'EARLIER')
    await publish()
    edit('start/shop/ping.txt', 'EARLIER', 'pong')
    const { files, inPage, problems } = await siteCourse(root)
    expect(problems).toEqual([])
    expect([...files.values()].join()).not.toContain('EARLIER')
    const { faultline, course, edition } = (await sit()).versions!
    expect(inPage.versions).toEqual({ faultline, course, editions: { '01-part/01-quiz': edition } })
  })

  it('gives back any files, also after an editor has reformatted it', async () => {
    const { publish, file } = author()
    await publish()
    const [first] = readArchive(file)
    const files = fc.dictionary(fc.stringMatching(/^[a-z]{1,5}\/[a-z]{1,5}$/), fc.string({ unit: 'binary' }))
    fc.assert(
      fc.property(files, (start) => {
        const archived = [{ ...first!, edition: { ...first!.edition, start } }]
        writeArchive(file, archived)
        const indented = JSON.stringify(JSON.parse(fs.readFileSync(file, 'utf8')), null, 2)
        fs.writeFileSync(file, `\uFEFF${indented.replaceAll('\n', '\r\n')}`)
        expect(readArchive(file)).toEqual(archived)
      }),
      { seed: 1, numRuns: 30 },
    )
  })

  it.each([
    ['"editions": [', '<<<<<<< HEAD', 'editions.json is damaged: it is not valid JSON'],
    ['pong', 'PONG', 'is missing or edited'],
    ['"version": 1', '"version": 2', 'from a newer version of Faultline'],
    ['"draw":1', '"draw":999', 'from a newer version of Faultline'],
  ])('is never overwritten if %s has become %s', async (from, to, words) => {
    const { publish, edit, file } = author()
    await publish()
    const broken = fs.readFileSync(file, 'utf8').replace(from, to)
    fs.writeFileSync(file, broken)
    edit('lesson.md', '60%', '90%')
    await expect(publish()).rejects.toThrow(words)
    expect(fs.readFileSync(file, 'utf8')).toBe(broken)
  })
})
