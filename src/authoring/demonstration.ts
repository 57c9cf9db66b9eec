import type { Chapter, Demonstration, RecordedCall } from '../contract/course-front.ts'
import type { LabEvent } from '../contract/events.ts'
import type { Files } from '../contract/files.ts'
import type { Lesson, SavedFault, SavedRequest } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { SECOND, type Ns } from '../lib/time.ts'
import type { LessonHost } from './lesson-host.ts'
import { requestRun } from './request-run.ts'
import { HeldRun } from './text/held-run.ts'
import { Performer, type LabAct } from './text/performer.ts'

/** What a demonstration shows. */
export interface Subject {
  lesson: Lesson
  request: SavedRequest
  fault: SavedFault | undefined
}

/** A chapter, with what happens at its beginning. */
type Scene = Pick<Chapter, 'title' | 'said'> & { act?: LabAct }

type Recording = Pick<Demonstration, 'chapters' | 'calls' | 'end'>

const EVERY = 2 * SECOND
/** The map shows rates over the last ten seconds, so a chapter takes longer than that. */
const CHAPTER = 14 * SECOND
const BODY_LENGTH = 100

/** The versions of the code to run, each with its scenes. The words claim nothing that a run could contradict. */
export function planDemonstration({ lesson, request, fault }: Subject): { files: Files; scenes: Scene[] }[] {
  const starter = buildStarterFiles(lesson)
  const before: Scene[] = [
    { title: 'Starter', said: `The request “${request.name}” goes to the code that you start with.` },
  ]
  const after: Scene[] = [{ title: 'Solution', said: 'The same request goes to the code that you will write.' }]
  if (fault) {
    const act = { do: 'inject', fault } as const
    before.push({ title: 'Fault', said: `The same code, while the fault “${fault.name}” is active.`, act })
    after[0] = { title: 'Solution', said: 'The same fault, with the code that you will write.', act }
    after.push({ title: 'Cleared', said: 'The fault is cleared.', act: { do: 'clear' } })
  }
  return [
    { files: starter, scenes: before },
    { files: overlay(starter, lesson.solution), scenes: after },
  ]
}

/** [D76] Sends a lesson's request to its starter, and then to its solution. */
export async function recordDemonstration(host: LessonHost, subject: Subject): Promise<Demonstration> {
  const { lesson, request, fault } = subject
  const recording: Recording = { chapters: [], calls: [], end: 0 }
  for (const { files, scenes } of planDemonstration(subject))
    await host.inSandbox(async (runtime) => {
      const stage = new HeldRun(runtime, (own) => requestRun(host, lesson, own), host.world)
      await play(stage, files, scenes, request, recording).finally(() => stage.stop())
    })
  const first = new URL(request.url).hostname
  const called = recording.calls.map(({ to }) => to).filter((to) => to !== first)
  const second = called.find((to) => to === fault?.scope.to) ?? called[0]
  const services = second === undefined ? [first] : [first, second]
  const [, begins, , ends] = recording.chapters
  const to = fault?.scope.to
  return {
    ...recording,
    lesson: lesson.id,
    services,
    calls: recording.calls.filter((call) => services.includes(call.to)),
    fault: to === undefined ? undefined : { to, word: 'fault', from: begins!.from, until: ends!.from },
  }
}

/** Adds a run of these files to the recording. Its start-up is left out. */
async function play(stage: HeldRun, files: Files, scenes: Scene[], request: SavedRequest, recording: Recording) {
  const performer = new Performer(stage, files)
  await performer.catchUp()
  const [skipped, shift] = [stage.events.length, recording.end - stage.now]
  for (const { act, ...words } of scenes) {
    const from = stage.now
    if (act) await performer.perform(act)
    while (stage.now < from + CHAPTER) {
      const sent = stage.now
      await performer.perform({ do: 'send', request: { ...request, times: 1 } })
      await stage.pass(sent + EVERY - stage.now)
    }
    recording.end = stage.now + shift
    recording.chapters.push({ ...words, from: from + shift, shows: recording.end - SECOND / 4 })
  }
  const calls = listRecordedCalls(stage.events.slice(skipped), new URL(request.url).hostname)
  recording.calls.push(...calls.map((call) => ({ ...call, t: call.t + shift })))
}

/** The outcomes of the visitor's calls to `first`, and of the calls that this service makes. */
export const listRecordedCalls = (events: readonly LabEvent[], first: string): RecordedCall[] =>
  events.flatMap((event) => {
    const own = (t: Ns, status: number, text: string) => ({ t, to: first, status, body: shorten(text) })
    if (event.kind === 'client.failed') return own(event.t, 0, event.error)
    if (event.kind !== 'http.response' && event.kind !== 'http.failed' && event.kind !== 'net.refused') return []
    const status = event.kind === 'http.response' ? event.status : 0
    if (event.from === first && event.to !== first) return { t: event.t, to: event.to, status }
    if (event.kind === 'net.refused' || event.request === undefined) return []
    return own(event.t, status, event.kind === 'http.response' ? event.body.text : event.error)
  })

const shorten = (text: string): string =>
  text.length > BODY_LENGTH ? `${text.slice(0, BODY_LENGTH).toWellFormed()}…` : text
