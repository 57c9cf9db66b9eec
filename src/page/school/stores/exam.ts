import * as z from 'zod/mini'
import type { DealtSitting, Paper, Receipt } from '../../../contract/school-exams.ts'
import type { SittingRecord, SittingResult } from '../../../contract/sitting.ts'
import type { Plan, PlannedTask } from '../../../course/sitting/plan.ts'
import { withScript } from '../../../course/sitting/rules.ts'
import { computeFileEdits, type Files } from '../../shared/stores/contract.ts'
import { portsOfEdition } from '../../lab/stores/edition-ports.ts'
import { filesAfter } from '../../lab/stores/run/past-run.ts'
import { openSitting, toSittingVerdict, type SittingContext } from '../../sittings/stores/open.ts'
import { getSittingDraftId, KeptSitting, type SittingSnapshot } from '../../sittings/stores/saved-sitting.ts'
import { lazyStorage } from '../../sittings/stores/stored-checkpoint.ts'
import type { SchoolError } from '../../shared/stores/school/client.ts'
import { addMailsToPlan, extraTimeNotice, linkToSchool } from './exam-link.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { SittingStores } from '../../sittings/stores/state.ts'

/** One of these is called when a sitting cannot go on as it was opened. */
interface Hooks {
  onOver(): void
  /** It cannot go on here, for this reason. */
  onRefusal(reason: string): void
  /** It has to be opened again. */
  onRestart(): void
}

/** A member's place in an exam that their school deals and times. */
export interface SchoolExam {
  /** Takes a running sitting up on this device. */
  open(id: string, hooks: Hooks): Promise<SittingStores>
  /** Adds an official result to the learner's progress. */
  note(result: SittingResult): Promise<void>
}

export interface ExamApp extends AppStores {
  /** The learner's place in an exam that the school deals to this class. */
  schoolExam(lesson: string, classId: string): Promise<SchoolExam>
}

/** Under which a sitting last ran in this browser. */
const termsSchema = z.object({ id: z.string(), limit: z.number(), reopenings: z.int() })
type Terms = z.infer<typeof termsSchema>

export function schoolExam(lesson: string, classId: string, around: SittingContext): SchoolExam {
  const { ports, progress } = around
  const school = ports.school!
  const storage = new KeptSitting(ports.activity, `${lesson}@${classId}`)
  const deviceKey = `${storage.name}:device`
  /** True while the stored record has actions that the school has refused. */
  const refusedKey = `${storage.name}:refused`
  const termsKey = `${storage.name}:terms`

  function device(): string {
    const known = ports.activity.read(deviceKey)
    const id = typeof known === 'string' ? known : ports.newId()
    ports.activity.write(deviceKey, id)
    return id
  }

  /** What this browser has may be ahead of the school. Otherwise, the sitting goes on from what the school has. */
  function resume(dealt: DealtSitting, known: Terms | undefined): SittingSnapshot {
    const own = storage.read()
    // Release 0.1 stored no terms, and reopened nothing.
    const isSame = own?.record.seed === dealt.paper.seed && dealt.isSameDevice
    const isStale = ports.activity.read(refusedKey) === true || (known?.reopenings ?? 0) !== dealt.reopenings
    if (isSame && !isStale && own.record.commands.length >= dealt.commands.length) {
      const { handedIn } = own.record
      if (handedIn !== known?.limit || handedIn >= dealt.paper.limit) return own
      // [SC37] The time ran out here before the page had heard of more.
      storage.writeRecord({ ...own.record, handedIn: null })
      storage.writeClock({ ...own.clock, now: handedIn, seen: ports.now() })
      return storage.read()!
    }
    const kept = keptOf(lesson, dealt, ports.now(), ports.newId())
    // The candidate's edits outlast a refusal.
    if (isSame) kept.clock = { ...kept.clock, draft: own.clock.draft, delivered: own.clock.delivered }
    else if (own !== null) {
      ports.journal.clear(getSittingDraftId(own))
      // If it cannot be removed, it only takes room.
      ports.drafts.remove(getSittingDraftId(own)).catch(() => {})
    }
    storage.writeRecord(kept.record)
    storage.writeClock(kept.clock)
    ports.activity.write(refusedKey, false)
    return kept
  }

  return {
    async open(id, { onOver, onRefusal, onRestart }) {
      const address = `/api/classes/${classId}/sittings/${id}`
      const here = { device: device() }
      const dealt = await school.request<DealtSitting | Receipt>('PUT', `${address}/device`, here)
      if (!('paper' in dealt)) {
        onOver()
        throw new Error('The sitting is over.')
      }
      const plan = planOf(dealt.paper)
      addMailsToPlan(plan, dealt)
      const stored = termsSchema.safeParse(ports.activity.read(termsKey)).data
      const known = stored?.id === id ? stored : undefined
      const kept = resume(dealt, known)
      const keepTerms = () => ports.activity.write(termsKey, { id, limit: plan.limit, reopenings: dealt.reopenings })
      keepTerms()
      // [SC35] The site may have another edition of the exam by now, or none.
      const own = { ...around, ports: portsOfEdition(ports, dealt) }
      const sat = { ...dealt.lesson, start: plan.platform }
      return openSitting({ lesson: sat, plan }, storage, kept, own, (session, workspace, hasDraft) => {
        if (known?.reopenings === dealt.reopenings && known.limit < plan.limit)
          session.store.setState({ notice: extraTimeNotice(plan.limit - known.limit) })
        if (!hasDraft)
          for (const [path, file] of Object.entries(computeFileEdits(plan.platform, deployedIn(plan, kept))))
            workspace.getState().correct(path, file)
        const finish = (refusal: SchoolError | null): void => {
          if (refusal !== null) {
            ports.activity.write(refusedKey, true)
            return onRefusal(refusal.message)
          }
          lazyStorage(ports.checkpoints)
            .remove(storage.name)
            .catch(() => {})
          onOver()
        }
        const send = (news: unknown) => school.request<Receipt>('POST', `${address}/news`, news)
        return linkToSchool(session, { ...here, dealt, send, onEnd: finish, onLonger: keepTerms, onRestart }, ports)
      })
    },
    note: (result) => progress.getState().record(lesson, toSittingVerdict(result, { seed: 0, hash: '' })),
  }
}

function keptOf(lesson: string, dealt: DealtSitting, wall: number, draft: string): SittingSnapshot {
  const { paper, commands, report, clock, paused, silent } = dealt
  const record: SittingRecord = {
    format: 'faultline-sitting',
    version: 1,
    lesson,
    edition: '',
    seed: paper.seed,
    commands,
    handedIn: null,
    report,
    hash: '',
  }
  const delivered = paper.script.filter(({ t }) => t <= clock).length
  return { record, clock: { now: clock, seen: wall - silent, paused, delivered, draft } }
}

/** The files with which the editor begins on a device that has none. */
function deployedIn(plan: Plan, { record, clock }: SittingSnapshot): Files {
  const script = withScript([], plan).slice(0, clock.delivered)
  return filesAfter(plan.platform, withScript(record.commands, { ...plan, script }))
}

/** The page knows only when each task comes. `deliver` adds the mails. */
function planOf({ rules, tasks, probes, ...paper }: Paper): Plan {
  const unknown = { name: '', title: '', skill: '', minutes: 0, probe: '', mail: { from: '', subject: '', text: '' } }
  const changes = { draw: {}, drawn: {}, bug: [], deploy: [], solution: [] }
  return {
    ...paper,
    rules: { ...rules, tasks: [] },
    tasks: tasks.map((times, i): PlannedTask => ({ ...unknown, ...changes, ...times, number: i + 1 })),
    files: { ...paper.platform, ...probes },
  }
}
