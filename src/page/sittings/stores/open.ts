import type { LessonInEdition } from '../../../contract/lesson.ts'
import { NO_REPORT, SITTING_FILE, type SittingRecord, type SittingResult } from '../../../contract/sitting.ts'
import { MINUTE, planSitting, seedOfDay, type Plan, type SittingLesson } from '../../../course/sitting/plan.ts'
import { redrawSitting } from '../../../course/sitting/redraw.ts'
import { computeSittingEdition } from '../../../course/sitting/rules.ts'
import { createChecks } from '../../lab/stores/checks.ts'
import type { Lesson, Verdict } from '../../shared/stores/contract.ts'
import { portsOfEdition } from '../../lab/stores/edition-ports.ts'
import { followRuns } from '../../lab/stores/follow-runs.ts'
import { loadDraft, openWork } from '../../lab/stores/saving/autosave.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'
import { capturePassedWork } from '../../lab/stores/completed-work.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { buildSharePath } from '../../workbench/share/stores/share-link.ts'
import { addStudyDays, toLocalDay } from '../../shared/stores/progress/study-days.ts'
import { createUi } from '../../lab/stores/ui.ts'
import type { WorkspaceStore } from '../../lab/stores/workspace.ts'
import { readClock } from './clock.ts'
import type { Standing } from '../../course/stores/unfinished.ts'
import { concludeSitting } from './conclude.ts'
import { recordIncident, type Incident } from './incident-history.ts'
import { awaitsResult, getSittingDraftId, KeptSitting, TODAY } from './saved-sitting.ts'
import type { FinishedSitting, SittingSnapshot } from './saved-sitting.ts'
import { Session } from './session.ts'
import { lazyStorage } from './stored-checkpoint.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { SittingPorts } from './ports.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'
import type { SittingStores } from './state.ts'

/** The candidate's latest sitting of a lesson, or that of today's incident. */
export interface LatestSitting {
  /** For the incident of the day: today's date in UTC, so that it is the same for everybody. */
  day(): string | undefined
  /** `outdated`: the site lacks the edition from which it was drawn. */
  status(): 'none' | 'outdated' | 'begun' | 'over'
  /** Null if there is no sitting, or if it has its result. */
  standing(): Standing | null
  /** Null until it is handed in, and for the incident of the day, which counts for nothing. */
  finished(): FinishedSitting | null
  /** [Z12] Ends an outdated sitting at the moment that it had reached, so that it can be saved and graded. */
  handInAsItStands(): void
  /** Replaces it by a new one. The incident of the day has its own seed. */
  begin(seed: number): void
  open(): Promise<SittingStores>
}

export interface SittingContext {
  settings: SettingsStore
  progress: ProgressStore
  ports: SittingPorts
}

export interface SittingApp extends AppStores {
  /** The learner's place in a drill or an exam, or in today's incident of that lesson; null for other lessons. */
  latestSitting(lesson: Lesson, isDaily: boolean): Promise<LatestSitting | null>
  /** The learner's last sitting of a lesson, if it was handed in. The course need not have the lesson any more. */
  finishedSitting(lessonId: string): Promise<FinishedSitting | null>
  /** The incidents of the day that the learner has handed in, latest first. */
  loadIncidents(): Promise<Incident[]>
}

/** An incident of yesterday can be finished for so many milliseconds after the page has last seen it. */
const OVER_MIDNIGHT = 3_600_000

export async function findLatestSitting(
  lesson: Lesson & SittingLesson,
  isDaily: boolean,
  around: SittingContext,
): Promise<LatestSitting> {
  const { ports } = around
  /** [Z8] A page may stay open past midnight. */
  const today = () => (isDaily ? new Date(ports.now()).toISOString().slice(0, 10) : undefined)
  const storage = new KeptSitting(ports.activity, isDaily ? TODAY : lesson.id)
  const current = (): SittingSnapshot | null => {
    const kept = storage.read()
    const isOld =
      kept !== null &&
      kept.record.day !== today() &&
      (!awaitsResult(kept.record) || ports.now() - kept.clock.seen > OVER_MIDNIGHT)
    return isOld ? null : kept
  }
  const named = current()?.record
  const isEarlier = named !== undefined && named.versions?.edition !== lesson.edition
  const editions: LessonInEdition[] = [lesson, ...((isEarlier && (await ports.earlierEditions?.(lesson))) || [])]
  // If it cannot be removed, it only takes room: no other sitting can use it.
  const removeCheckpoint = (): void =>
    void lazyStorage(ports.checkpoints)
      .remove(storage.name)
      .catch(() => {})
  /** A page asks for the standing every second, and drawing is slow. */
  const plans = new Map<string, Plan | undefined>()
  const planOf = ({ record, clock }: SittingSnapshot) => {
    if (!plans.has(clock.draft)) plans.set(clock.draft, redrawSitting(record, editions)?.plan)
    return plans.get(clock.draft)
  }
  return {
    day: today,
    status() {
      const record = current()?.record
      if (record === undefined) return 'none'
      if (redrawSitting(record, editions) === undefined) return 'outdated'
      return record.handedIn === null ? 'begun' : 'over'
    },
    standing() {
      const kept = current()
      if (kept === null || !awaitsResult(kept.record)) return null
      const plan = planOf(kept)
      if (kept.record.handedIn !== null) return plan ? { state: 'ended' } : null
      return plan ? readClock(plan, kept.clock, ports.now()) : { state: 'outdated' }
    },
    finished: () => (isDaily ? null : storage.finished()),
    handInAsItStands() {
      const kept = current()
      if (kept === null || kept.record.handedIn !== null) return
      const { record, clock } = kept
      const reached = Math.min(clock.now, lesson.minutes * MINUTE)
      storage.writeRecord({ ...record, handedIn: Math.max(reached, record.commands.at(-1)?.t ?? 0) })
      removeCheckpoint()
    },
    begin(drawn) {
      const day = today()
      const seed = day === undefined ? drawn : seedOfDay(day)
      const record: SittingRecord = {
        format: 'faultline-sitting',
        version: 1,
        lesson: lesson.id,
        edition: computeSittingEdition(planSitting(lesson, { seed, day })),
        seed,
        ...(day === undefined ? {} : { day }),
        commands: [],
        handedIn: null,
        report: NO_REPORT,
        hash: '',
        versions: versionsOf(lesson, ports),
      }
      addStudyDays(ports.activity, [toLocalDay(ports.now())])
      const replaced = storage.read()
      removeCheckpoint()
      storage.writeRecord(record)
      if (
        !storage.writeClock({ now: 0, seen: ports.now(), paused: 0, delivered: 0, draft: ports.newId() }) ||
        replaced === null
      )
        return
      // Nothing leads to the draft of the replaced sitting any more. If it cannot be removed, it only takes room.
      ports.journal.clear(getSittingDraftId(replaced))
      ports.drafts.remove(getSittingDraftId(replaced)).catch(() => {})
    },
    open() {
      const kept = current()!
      const found = redrawSitting(kept.record, editions) ?? {
        lesson: editions[0]!,
        plan: planSitting(lesson, kept.record),
      }
      const versions = found.lesson === lesson ? versionsOf(lesson, ports) : kept.record.versions
      return openSitting({ ...found, versions }, storage, kept, {
        ...around,
        ports: portsOfEdition(ports, found.lesson),
      })
    },
  }
}

const versionsOf = ({ edition }: Lesson, { versions }: SittingPorts): SittingRecord['versions'] =>
  versions && edition ? { ...versions, edition } : undefined

/** Connects a sitting to the school that deals and grades it. Returns a function that disconnects. */
type Connect = (session: Session, workspace: WorkspaceStore, hasDraft: boolean) => () => void

/** `lesson` is in the sitting's own edition. `versions`: what its record is to name. */
export async function openSitting(
  { lesson, plan, versions }: { lesson: Lesson; plan: Plan; versions?: SittingRecord['versions'] },
  storage: KeptSitting,
  kept: SittingSnapshot,
  { settings, progress, ports }: SittingContext,
  connect?: Connect,
): Promise<SittingStores> {
  const own: Lesson = { ...lesson, id: getSittingDraftId(kept), start: plan.platform }
  const loaded = await loadDraft(own.id, ports)
  const { workspace, autosave } = openWork(own, loaded, ports)
  let isClosed = false
  const onResult = async (result: SittingResult, record: SittingRecord): Promise<void> => {
    if (record.day !== undefined) return recordIncident(ports.activity, { day: record.day, passed: result.passed })
    const verdict = toSittingVerdict(result, record)
    await progress
      .getState()
      .record(lesson.id, verdict, () =>
        capturePassedWork(lesson, { ...lesson.start, [SITTING_FILE]: JSON.stringify(record) }, verdict, ports),
      )
  }
  const session: Session = new Session(
    {
      plan,
      storage,
      kept,
      workspace,
      versions,
      onEnd: async (observations) => {
        if (!connect)
          await concludeSitting(
            session,
            observations,
            { edition: lesson.edition, onResult, isClosed: () => isClosed },
            ports,
          )
      },
    },
    ports,
  )
  const disconnect = connect?.(session, workspace, loaded.draft !== null)
  const run = session.run.store
  const checks = createChecks(
    { lesson, files: () => workspace.getState().files, checks: () => ({}), onVerdict: () => {} },
    ports,
  )
  const ui = createUi()
  const unsubscribe = followRuns(run, checks.store, ui)
  const dispose = (): void => {
    isClosed = true
    disconnect?.()
    for (const stop of unsubscribe) stop()
    session.dispose()
    checks.dispose()
  }
  return createLessonStores({ run: session.run, checks, ui, ports, dispose }, settings, {
    kind: 'sitting',
    lesson,
    workspace,
    autosave,
    sitting: session.store,
    share: (options) => buildSharePath(lesson, run.getState(), ui.getState(), ports, options),
  })
}

/** For the learner's progress, a sitting is one check: it is passed or not. */
export const toSittingVerdict = (
  { passed, reason, points, pointsMax }: SittingResult,
  { seed, hash }: Pick<SittingRecord, 'seed' | 'hash'>,
): Verdict => ({
  points,
  pointsMax,
  error: '',
  results: [
    {
      id: SITTING_FILE,
      title: 'The sitting is passed',
      seed,
      outcome: passed ? 'passed' : 'failed',
      points,
      hidden: false,
      message: reason,
      explanation: '',
      hint: '',
      events: [],
      at: 0,
      hash,
    },
  ],
})
