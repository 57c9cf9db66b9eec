import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { applyChanges, Releases } from '../../../src/checks/defence/releases.ts'
import { listMoments } from '../../../src/checks/incident/debrief.ts'
import { drawIncidents, NoIncidents, type IncidentDraw } from '../../../src/checks/incident/draw.ts'
import { markIncident } from '../../../src/checks/incident/mark.ts'
import { playIncident } from '../../../src/checks/incident/play.ts'
import { Prover } from '../../../src/checks/incident/prover.ts'
import { playShift, type IncidentSubject } from '../../../src/checks/incident/shift.ts'
import { readVisits } from '../../../src/checks/incident/visits.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Files } from '../../../src/contract/files.ts'
import {
  incidentSchema,
  type DrawnIncident,
  type Incident,
  type IncidentWork,
  type Trigger,
} from '../../../src/contract/incident.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { readIncidentProgram } from '../../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../../src/node/sandbox/index.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { folder } from '../../cli/faultline.ts'
import { BAKERY, FILE, LESSON, OWN, TEST_OF_KEY } from './bakery.ts'

vi.setConfig({ testTimeout: 600_000 })

const made = folder(BAKERY)
const { lesson } = await loadLesson(path.join(made.dir, LESSON))
const program = await readIncidentProgram()
const runtime = createProcessRuntime()
afterAll(() => {
  runtime.dispose()
  made.remove()
})

function subjectOf(text: string): IncidentSubject {
  const files = { ...lesson.start, [FILE]: text }
  return { lesson, run: runRequest(files, readLab(files).lab!, 1), runtime, program }
}
const subject = subjectOf(OWN)
const own = subject.run.files
async function draw(options: IncidentDraw, of = subject): Promise<Incident[]> {
  const incidents = []
  for await (const { incident } of drawIncidents(of, options)) incidents.push(incident)
  return incidents
}

let drawn: Promise<Incident[]> | undefined
const all = () => (drawn ??= draw({ seed: 'a', count: 10 }))
const lostKey = async (): Promise<Incident> => (await all()).find(({ cause }) => cause.kind === 'lost-key')!
const releaseOf = ({ changes }: Incident): Files => applyChanges(own, changes)
const repairOf = ({ changes, cause }: Incident): Files => applyChanges(own, changes.with(cause.change, cause.repair))
const without = ({ changes }: Incident, undone: number): Files => applyChanges(own, changes.toSpliced(undone, 1))

describe('drawing', () => {
  it("[IN1] finds incidents with different causes in an author's lesson, and they survive being stored", async () => {
    const incidents = await all()
    const kinds = incidents.map(({ cause }) => cause.kind)
    expect(kinds).toEqual(expect.arrayContaining(['lost-key', 'lost-timeout']))
    expect(new Set(kinds).size).toBe(kinds.length)
    for (const incident of incidents)
      expect(incidentSchema.parse(JSON.parse(JSON.stringify(incident)))).toMatchObject({ id: incident.id })
  })

  it('[IN1] repeats itself for a seed, and leaves a cause that was met before until later', async () => {
    const [first] = await all()
    expect(await draw({ seed: 'a', count: 1 })).toEqual([first])
    const [other] = await draw({ seed: 'a', count: 1, avoid: [first!.cause.kind] })
    expect(other!.cause.kind).not.toBe(first!.cause.kind)
  })

  it('[IN1] says why a project or a lesson can have none', async () => {
    const failing = draw({ seed: 'a', count: 1 }, subjectOf(OWN.replace('"order": name', '"order": "x"')))
    await expect(failing).rejects.toThrow(/fails on a calm day: .* there is no charge for it/)
    const bare = { ...subject, lesson: { ...lesson, checks: { 'checks/test_a.py': 'def test_a(lab):\n    pass\n' } } }
    await expect(draw({ seed: 'a', count: 1 }, bare)).rejects.toThrow(NoIncidents)
  })
})

describe('the proof', () => {
  it('[IN2] [IN3] replays: the release hurts a few customers, and neither own code nor the repair hurts any', async () => {
    for (const incident of await all()) {
      const { hash, symptom, customers, times } = await playIncident(subject, incident, releaseOf(incident))
      const hurt = customers.filter(({ isHurt }) => isHurt)
      expect([hash, symptom, hurt.length]).toEqual([
        incident.proof.hashes.release,
        incident.symptom,
        incident.proof.hurt,
      ])
      expect(hurt.length).toBeGreaterThan(0)
      expect(hurt.filter(({ t }) => t < times.triggered)).toEqual([])
      expect(await playIncident(subject, incident, own)).toMatchObject({
        isHealthy: true,
        hash: incident.proof.hashes.own,
      })
      expect(await playIncident(subject, incident, repairOf(incident))).toMatchObject({
        isHealthy: true,
        symptom: null,
      })
    }
  })

  it('[IN2] comes with the shift that its release plays', async () => {
    const { incident, shift } = (await drawIncidents(subject, { seed: 'a', count: 1 }).next()).value as DrawnIncident
    const { log: _log, ...played } = await playIncident(subject, incident, releaseOf(incident))
    expect(shift).toMatchObject(played)
  })

  it("[IN2] a lab that is given a shift's commands has the same log", async () => {
    const incident = await lostKey()
    const { commands, log, times } = await playIncident(subject, incident, releaseOf(incident))
    const seen: LabEvent[] = []
    const { promise, resolve } = Promise.withResolvers<void>()
    const run = await runtime.start(
      { ...subject.run, runId: 'replay', files: releaseOf(incident), commands },
      {
        events: (events) => void seen.push(...events),
        clock: ({ now, pace }) => void (pace.mode === 'paused' && now >= times.ended && resolve()),
        ended: () => resolve(),
      },
    )
    run.pace({ mode: 'until', t: times.ended })
    await promise
    await run.stop()
    const told = (events: LabEvent[]) => events.slice(0, log.length).map(({ aside: _aside, ...event }) => event)
    expect(told(seen)).toEqual(told(log))
  })

  it('[IN2] a crowd fills the pools with other requests, and then competes for the writes', async () => {
    const { scarce } = await playShift(subject, own, null)
    const crowded = await playShift(subject, own, { kind: 'crowd', routes: scarce })
    const waves = [...Map.groupBy(readVisits(crowded).visits, ({ t }) => t).values()].filter((wave) => wave.length > 1)
    expect(waves.map((wave) => [...new Set(wave.map(({ request }) => request))])).toEqual([
      ['GET /prices'],
      ['POST /orders'],
    ])
  })

  /** Proves a release of one edit, on a project with another. */
  async function prove(project: string, [right, wrong]: [string, string], trigger: Trigger) {
    const [mistake] = (await new Releases(runtime, program, own).listMistakes(lesson, 'a')).mistakes
    const lines = project.split('\n')
    const start = lines.findIndex((line) => line.includes(right))
    const patches = [{ file: FILE, start, end: start + 1, lines: [lines[start]!.replace(right, wrong)] }]
    const change = { title: 'Tidy up', file: FILE, definition: 'charge', patches }
    const release = { changes: [change], guilty: 0, line: start + 1, repair: { ...change, patches: [] } }
    return new Prover(subjectOf(project), { log: [] }).prove({ mistake: mistake!, release }, trigger)
  }
  const LOST: Trigger = { kind: 'lost-response', from: 'bakery', to: 'bank' }
  const KEY: [string, string] = ['"Idempotency-Key"', '"Key"']

  it('[IN3] needs a release that is fine without the trigger, and own code that survives it', async () => {
    expect(await prove(OWN, KEY, LOST)).toMatchObject({ incident: { proof: { hurt: 1 } } })
    expect(await prove(OWN, ['json={"order": name,', 'json={"order": name if len(orders) != 2 else "x",'], LOST)).toBe(
      'blunt',
    )
    expect(await prove(OWN, KEY, { ...LOST, kind: 'errors' })).toBeNull()
    expect(await prove(OWN.replace('range(3)', 'range(5)'), KEY, LOST)).toBeNull()
  })
})

describe('what the learner is told', () => {
  it("[IN4] [IN3] the complaint has a real order's ID, which leads to the calls and the data", async () => {
    const incident = await lostKey()
    const { symptom, proof } = incident
    const { log } = await playIncident(subject, incident, releaseOf(incident))
    expect(symptom).toMatchObject({ kind: 'complaint', text: expect.stringContaining(`my order \`${symptom.id}\``) })
    expect(symptom.text).toContain('Now I have 3 charges for it')
    expect(proof.clues.map(({ where }) => where)).toEqual(['traces', 'traces', 'traces', 'data'])
    for (const { seq } of proof.clues) expect(JSON.stringify(log[seq])).toContain(symptom.id)
  })

  it('[IN4] no symptom names the cause or the trigger, even if the promise does', async () => {
    for (const { symptom } of await all())
      expect(symptom.subject + symptom.text).not.toMatch(/timeout|key|bank|main\.py/i)
  })

  it('[IN5] hints go from the customer, by the trigger and the change, to the line', async () => {
    const incident = await lostKey()
    const { hints, symptom, trigger, changes, cause } = incident
    const steps = [symptom.id, trigger.words, changes[cause.change]!.title, `line ${cause.line} of \`${FILE}\``]
    expect(hints.map((hint) => steps.filter((step) => hint.includes(step)))).toEqual(steps.map((step) => [step]))
  })

  it('[IN8] the timeline runs from the release to the complaint', async () => {
    const incident = await lostKey()
    const moments = listMoments(incident, await playIncident(subject, incident, releaseOf(incident)))
    expect([...new Set(moments.map(({ kind }) => kind))]).toEqual([
      'release',
      'trigger',
      'harm',
      'clue',
      'cleared',
      'symptom',
    ])
  })
})

describe('marking', () => {
  async function pointsFor(make: (incident: Incident) => Partial<IncidentWork>): Promise<number[]> {
    const incident = await lostKey()
    const work = { deployments: [], accused: null, tests: '', hints: 0, ...make(incident) }
    return (await markIncident(subject, incident, work)).map(({ points }) => points)
  }
  const innocent = ({ cause }: Incident): number => (cause.change === 0 ? 1 : 0)

  it('[IN6] [IN7] gives everything for a rollback, followed by a repair with its test', async () => {
    const work = (one: Incident) => ({
      deployments: [own, repairOf(one)],
      accused: one.cause.change,
      tests: TEST_OF_KEY,
    })
    expect(await pointsFor(work)).toEqual([20, 20, 20, 40])
  })

  it('[IN6] gives part for a rollback, and nothing for a restart or for code that does not start', async () => {
    expect(await pointsFor(() => ({ deployments: [own] }))).toEqual([20, 0, 0, 0])
    expect(await pointsFor((one) => ({ deployments: [releaseOf(one)], accused: innocent(one) }))).toEqual([0, 0, 0, 0])
    expect(await pointsFor(() => ({ deployments: [{ ...own, [FILE]: 'def' }] }))).toEqual([0, 0, 0, 0])
  })

  const revert = (one: Incident, ...before: Files[]) => ({
    deployments: [...before, without(one, one.cause.change)],
    accused: one.cause.change,
  })

  it('[IN6] accepts reverting the guilty change, but charges for hints and for guesses', async () => {
    expect(await pointsFor((one) => ({ ...revert(one), hints: 1 }))).toEqual([20, 15, 20, 0])
    expect(await pointsFor((one) => revert(one, without(one, innocent(one))))).toEqual([20, 0, 10, 0])
  })

  it('[IN6] charges for each hint', async () => {
    expect(await pointsFor((one) => ({ ...revert(one), hints: 3 }))).toEqual([20, 5, 20, 0])
  })

  it('[IN6] takes the cost of hints only off the points for the guilty change', async () => {
    expect(await pointsFor((one) => ({ ...revert(one), accused: null, hints: 2 }))).toEqual([20, 0, 20, 0])
  })

  it('[IN6] charges for each guess', async () => {
    const guess = (one: Incident) => without(one, innocent(one))
    expect(await pointsFor((one) => revert(one, guess(one), guess(one)))).toEqual([20, 0, 0, 0])
  })

  it('[IN6] gives nothing for a repair that has lost a harmless change', async () => {
    const work = (one: Incident) => {
      const kept = one.changes.filter((_, i) => i !== one.cause.change && i !== innocent(one))
      expect(kept).not.toEqual([])
      return { deployments: [applyChanges(own, kept)], accused: one.cause.change }
    }
    expect(await pointsFor(work)).toEqual([20, 0, 0, 0])
  })

  it.each([
    ['always passes', 'def test_a(lab):\n    pass\n'],
    ['always fails', 'def test_a(lab):\n    assert False\n'],
    ['reads the logs', 'def test_a(lab):\n    assert lab.logs("bakery")\n'],
  ])('[IN7] gives nothing for a test that %s', async (_name, tests) => {
    expect(await pointsFor(() => ({ tests }))).toEqual([0, 0, 0, 0])
  })

  const mine = (files: Files) => ({ ...files, [FILE]: `${files[FILE] as string}\napp.get("/mine")(lambda: 1)\n` })

  it("[IN7] gives nothing for tests that fail on the learner's own repair", async () => {
    const tests = `${TEST_OF_KEY}\ndef test_b(lab):\n    assert not lab.get("http://bakery:8001/mine").ok\n`
    expect(await pointsFor((one) => ({ deployments: [mine(repairOf(one))], tests }))).toEqual([20, 0, 20, 0])
  })

  it("[IN7] gives nothing for a test that only recognises the learner's own deployment", async () => {
    const tests = 'def test_a(lab):\n    assert lab.get("http://bakery:8001/mine").ok\n'
    expect(await pointsFor((one) => ({ deployments: [mine(repairOf(one))], tests }))).toEqual([20, 0, 20, 0])
  })
})
