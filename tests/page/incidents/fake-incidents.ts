import type { TimedCommand } from '../../../src/contract/commands.ts'
import type { Files } from '../../../src/contract/files.ts'
import type { Incident, IncidentWork, Shift } from '../../../src/contract/incident.ts'
import type { Lesson, LessonCard } from '../../../src/contract/lesson.ts'
import { createIncidents } from '../../../src/page/incidents/stores/incidents.ts'
import type { IncidentLab } from '../../../src/page/incidents/stores/lab.ts'
import { findProject } from '../../../src/page/incidents/stores/projects.ts'
import { createRecords } from '../../../src/page/incidents/stores/records.ts'
import type { RunLinks } from '../../../src/page/lab/stores/ports.ts'
import { buildGradedRun } from '../../../src/page/lab/stores/run/request.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { fakeBrowser, lab, lesson as sample } from '../fakes.ts'

export const FILE = 'orders/main.py'
export const OWN = 'lock()\nsell()\n'
export const RELEASED = 'pass\nsell()  # tidy\n'
export const REPAIRED = 'lock()\nsell()  # tidy\n'

export const milestone: Lesson = { ...sample, milestone: { earlier: ['part/first'], model: {}, inherited: [] } }
export const card: LessonCard = { ...milestone, hasIncidents: true }

export const passOf = (source: string, rest: Partial<LessonProgress> = {}): LessonProgress => ({
  ...{ lessonId: milestone.id, passed: ['a'], total: 1, points: 1, pointsMax: 1, finished: 1, aid: 'none' },
  work: { edits: { [FILE]: source }, version: '', sandbox: '', checks: [] },
  ...rest,
})

const change = (title: string, start: number, line: string) => ({
  title,
  file: FILE,
  patches: [{ file: FILE, start, end: start + 1, lines: [line] }],
})
export const TRIGGER = {
  t: 1,
  step: 1,
  command: { type: 'arm', id: 'trigger', spec: { type: 'down' }, scope: { to: 'bank' } },
} satisfies TimedCommand
const symptom = {
  kind: 'complaint',
  subject: 'Sold twice',
  text: '<b>My</b> order `o<1>`',
  id: 'o1',
  t: 2,
  seq: 2,
} as const

const incidentOf = (id: string): Incident => ({
  id,
  changes: [change('Tidy up', 1, 'sell()  # tidy'), change('Simplify', 0, 'pass')],
  symptom,
  hints: ['where', 'line'],
  template: '# tests',
  trigger: { kind: 'crowd', words: 'a crowd came' },
  cause: {
    ...{ kind: 'lost-lock', name: 'A lost lock', explanation: 'No lock.', lesson: 'part/locks', change: 1 },
    ...{ file: FILE, line: 1, repair: change('Simplify', 0, 'lock()'), debug: { seq: 2 } },
  },
  expected: [],
  proof: { hashes: { release: '', own: '' }, broken: [], customers: 2, hurt: 1, clues: [] },
})

/** The customers are served if the code takes the lock. */
function shiftOf(files: Files): Shift {
  const isHealthy = (files[FILE] as string).includes('lock()')
  return {
    ...{ problem: '', isHealthy, broken: [], symptom: isHealthy ? null : symptom, log: [], hash: '' },
    commands: [TRIGGER],
    customers: [false, !isHealthy].map((isHurt, i) => ({ t: i + 1, seq: i + 1, request: 'POST /', id: '', isHurt })),
    times: { opened: 0, triggered: 1, cleared: 2, closed: 3, ended: 4 },
  }
}

/** A browser whose lab hides the same mistake in every project. */
export function fakeIncidents() {
  const browser = fakeBrowser()
  const seen = { labs: 0, draws: [] as string[][], marked: [] as IncidentWork[] }
  const fake = {
    findsOne: true,
    playing: async () => {},
    links: {} as Partial<RunLinks>,
    refuses: (_name: string, _text: string) => false,
  }
  const store = browser.sittings.set.bind(browser.sittings)
  browser.sittings.set = (name, text) => (fake.refuses(name, text) ? null! : store(name, text))
  const openLab = async (lesson: Lesson, files: Files): Promise<IncidentLab> => ({
    lesson,
    run: buildGradedRun('', files, lab, lesson),
    draw: async ({ avoid }) =>
      fake.findsOne
        ? { incident: incidentOf(`mistake-${seen.draws.push(avoid)}`), shift: shiftOf({ [FILE]: RELEASED }) }
        : null,
    apply(changes) {
      const lines = (files[FILE] as string).split('\n')
      for (const {
        start,
        lines: [line],
      } of changes.flatMap(({ patches }) => patches))
        lines[start] = line!
      return { ...files, [FILE]: lines.join('\n') }
    },
    async play(_incident, version) {
      await fake.playing()
      return shiftOf(version)
    },
    listMoments: () => [{ kind: 'trigger', t: 1, text: 'A crowd came.' }],
    runTests: async (_source, version) => ({
      problem: '',
      passed: shiftOf(version).isHealthy ? ['it'] : [],
      failed: [],
    }),
    async mark(_incident, work) {
      seen.marked.push(work)
      return [{ id: 'stop', title: 'Stop', points: 20, max: 20, reason: '' }]
    },
  })

  let time = Date.UTC(2027, 0, 4)
  async function tab(...passes: LessonProgress[]) {
    const opened = browser.tab()
    const ports = { ...opened.ports, now: () => (time += 60_000) }
    const app = createStores({ cards: [card], loadLesson: async () => milestone }, ports)
    await app.progress.getState().load()
    await app.progress.getState().merge(passes)
    const incidents = createIncidents(app, {
      ...ports,
      links: async () => ({ ...(await ports.links()), ...fake.links }),
      openLab(lesson, files) {
        seen.labs++
        return openLab(lesson, files)
      },
    })
    const records = app.storeOf(createRecords)
    const project = () => findProject(milestone, app.progress.getState().byLesson[milestone.id])!
    const prepare = () => incidents.prepare(project(), new AbortController().signal)
    /** Opens the incident that the learner has begun, or else a new one. */
    async function takeCall() {
      const stores = await incidents.open(records.open() ?? incidents.begin(project(), await prepare()))
      await new Promise((resolve) => stores.response.subscribe(({ busy }) => busy === null && resolve(null)))
      const edit = (text: string, path = FILE) => stores.workspace.getState().edit(path, text)
      return { stores, edit, state: stores.response.getState }
    }
    return { ...opened, app, incidents, records, project, prepare, takeCall }
  }
  return { browser, seen, fake, tab }
}
