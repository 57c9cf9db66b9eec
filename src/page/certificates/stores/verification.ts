import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Evidence, Work } from '../../../course/certify/self-study/evidence.ts'
import type { ChecksPorts } from '../../lab/stores/checks.ts'
import type { Award } from './awards.ts'
import { findClaimMismatch, type Finding, type Names, type Outcome } from './claims.ts'
import { loadExhibit, type Exhibit, type ExhibitPorts } from './exhibit.ts'
import { regrade, estimateRegradeSeconds, type RegradeResult } from './regrade.ts'
import type { VerifierPorts, LabPorts } from '../../lab/stores/ports.ts'

/** One lesson of a certificate. `exhibit` is null if this site has no such lesson, and `result` until it is graded. */
export interface Row {
  work: Work
  exhibit: Exhibit | null
  result: RegradeResult | null
}

export interface VerificationState {
  evidence: Evidence
  /** What is wrong with the certificate's title, skills or list of lessons. */
  objection: Finding | null
  rows: readonly Row[]
  /** The index of the row that is being graded, and how far it is, from 0 to 1; null while none is. */
  running: { row: number; share: number } | null
  /** The time that grading has taken so far, as a multiple of what was expected. */
  slowness: number
  /** Grades one row, or all that have no result yet. */
  grade(row?: number): Promise<void>
  /** Ends the grading at once. The results so far are kept. */
  stop(): void
}
export type Verification = StoreApi<VerificationState>

/** There is no storage among these, so verifying cannot touch the visitor's own progress. */
export type VerificationPorts = Omit<ChecksPorts, 'runtime'> &
  ExhibitPorts &
  Pick<LabPorts, 'versions' | 'runWorld' | 'now'> & { verifier: VerifierPorts }

const NO_SUCH_LESSON: RegradeResult = { outcome: 'unrepeated', reason: 'This site has no such lesson.', lines: [] }

/** [A16] Loads this site's copies of the lessons. No code of the certificate runs until `grade` is called. */
export async function openVerification(
  evidence: Evidence,
  awards: readonly Award[],
  ports: VerificationPorts,
): Promise<Verification> {
  const { sandbox } = await ports.links()
  const isSameSandbox = (exhibit: Exhibit): boolean => {
    const versions = exhibit.kind === 'sitting' ? exhibit.record.versions : evidence.versions
    return exhibit.work.sandbox === sandbox && versions?.faultline === ports.versions?.faultline
  }
  const rows = await Promise.all(
    evidence.lessons.map(async (work): Promise<Row> => {
      if (!awards[0]?.cards.some(({ id }) => id === work.id)) return { work, exhibit: null, result: NO_SUCH_LESSON }
      const exhibit = await loadExhibit(work, ports)
      return { work, exhibit, result: exhibit.kind === 'flawed' ? { ...exhibit.finding, lines: [] } : null }
    }),
  )
  const objection = await findObjection(evidence, awards, ports)
  let stop = (): void => {}
  // The expectation counts as a first measurement, so that one odd lesson does not upset the estimate.
  const seconds = { expected: 30, taken: 30 }

  return createStore<VerificationState>()((set, get) => ({
    evidence,
    objection,
    rows,
    running: null,
    slowness: 1,
    stop: () => stop(),
    async grade(only) {
      if (get().running !== null) return
      const runtime = ports.verifier.newSandbox()
      const stopped = Promise.withResolvers<null>()
      let isStopped = false
      stop = () => {
        if (isStopped) return
        isStopped = true
        runtime.dispose()
        set({ running: null })
        stopped.resolve(null)
      }
      for (const [row, { exhibit, result }] of get().rows.entries()) {
        if (exhibit === null || (only === undefined ? result !== null : row !== only)) continue
        const onProgress = (exact: number): void => {
          const share = Math.floor(exact * 100) / 100
          if (!isStopped && share !== get().running?.share) set({ running: { row, share } })
        }
        set({ running: { row, share: 0 } })
        const began = ports.now()
        const grading = regrade(exhibit, isSameSandbox(exhibit), { ...ports, runtime }, onProgress)
        const found = await Promise.race([grading, stopped.promise])
        if (isStopped) return
        seconds.expected += estimateRegradeSeconds(exhibit)
        seconds.taken += (ports.now() - began) / 1000
        set({
          rows: get().rows.map((one, i) => (i === row ? { ...one, result: found } : one)),
          slowness: seconds.taken / seconds.expected,
        })
      }
      stop()
    },
  }))
}

/** [A25] A certificate from another version of the course may quote its lessons' earlier titles and objectives. */
async function findObjection(evidence: Evidence, awards: readonly Award[], ports: VerificationPorts) {
  const version = ports.versions?.course
  const objection = findClaimMismatch(evidence, awards, version)
  if (objection?.outcome !== 'unrepeated') return objection
  const cards = awards[0]?.cards.filter(({ id }) => evidence.lessons.some((work) => work.id === id)) ?? []
  const namesOf = async ({ id }: { id: string }): Promise<[string, Names[]]> => {
    const lesson = await ports.verifier.loadLesson(id, async () => 0)
    const earlier = (await ports.earlierEditions?.(lesson)) ?? []
    return [id, [{ ...lesson, part: lesson.part.title }, ...earlier.flatMap(({ names }) => names ?? [])]]
  }
  return findClaimMismatch(evidence, awards, version, new Map(await Promise.all(cards.map(namesOf))))
}

/** The outcome for the whole certificate; null while it depends on work that has not been graded. */
export function computeOverallOutcome({
  objection,
  rows,
}: Pick<VerificationState, 'objection' | 'rows'>): Outcome | null {
  const outcomes = [objection?.outcome ?? 'confirmed', ...rows.map(({ result }) => result?.outcome ?? null)]
  if (outcomes.includes('refused')) return 'refused'
  if (objection !== null) return objection.outcome
  if (outcomes.includes(null)) return null
  return outcomes.includes('unrepeated') ? 'unrepeated' : 'confirmed'
}

/** An estimate of the time that the rest of the grading takes. */
export function secondsLeft({
  rows,
  running,
  slowness,
}: Pick<VerificationState, 'rows' | 'running' | 'slowness'>): number {
  const left = rows.map(({ exhibit, result }, row) =>
    exhibit === null || result !== null
      ? 0
      : estimateRegradeSeconds(exhibit) * (row === running?.row ? 1 - running.share : 1),
  )
  return slowness * left.reduce((sum, one) => sum + one, 0)
}
