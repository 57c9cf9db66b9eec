import fs from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { promisify } from 'node:util'
import { gunzipSync, gzip } from 'node:zlib'
import { writeAtomic } from '../../node/system/files.ts'
import { faultlineVersion } from '../../node/versions.ts'
import { listClassLearners } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { cachedFacts } from '../grades/class-grades.ts'
import type { Facts, LearnerFacts } from '../grades/facts.ts'
import type { CacheEntry } from '../grades/learner-cache.ts'
import { cachedRuns, type LearnerRuns } from './latest-work.ts'

/** Raise this whenever the lines, or the facts and runs in them, change their shape or meaning. */
const FORMAT = 2
/** Other requests get a turn after each line. */
const LEARNERS_PER_LINE = 40

const headerOf = async (): Promise<string> => `${await faultlineVersion()} ${FORMAT}`

/** Most results, and most lists of failed checks, occur many times. A line has each once, and refers to it by place. */
type Share = (value: unknown) => number

const packFacts = (facts: LearnerFacts, share: Share) =>
  [...facts].map(([lesson, { handIns, failed, decision, mark }]) => {
    const packed = handIns.map(
      ({ id, at, fingerprint, summary, mark }) => [id, at, fingerprint, share(summary), mark] as const,
    )
    return [share(lesson), packed, share(failed), share(decision), mark] as const
  })

const unpackFacts = (packed: ReturnType<typeof packFacts>, shared: never[]): LearnerFacts =>
  new Map(
    packed.map(([lesson, handIns, failed, decision, mark]): [string, Facts] => [
      shared[lesson]!,
      {
        handIns: handIns.map(([id, at, fingerprint, summary, mark]) => ({
          id,
          at,
          fingerprint,
          summary: shared[summary]!,
          mark,
        })),
        failed: shared[failed]!,
        decision: shared[decision]!,
        mark,
      },
    ]),
  )

const packRuns = (all: LearnerRuns, share: Share) =>
  [...all].map(([lesson, { id, at, failed, runs }]) => [share(lesson), id, at, share(failed), runs] as const)

const unpackRuns = (packed: ReturnType<typeof packRuns>, shared: never[]): LearnerRuns =>
  new Map(packed.map(([lesson, id, at, failed, runs]) => [shared[lesson]!, { id, at, failed: shared[failed]!, runs }]))

interface Line {
  classId: string
  facts: CacheEntry<ReturnType<typeof packFacts>>[]
  runs: CacheEntry<ReturnType<typeof packRuns>>[]
  /** Each value has the type of whatever refers to it. */
  shared: never[]
}

const mapValues = <From, To>(entries: readonly CacheEntry<From>[], map: (value: From) => To): CacheEntry<To>[] =>
  entries.map((entry) => ({ ...entry, value: map(entry.value) }))

function lineOf(classId: string, facts: CacheEntry<LearnerFacts>[], runs: CacheEntry<LearnerRuns>[]): string {
  const [places, shared] = [new Map<string, number>(), [] as unknown[]]
  const share: Share = (value) => {
    const text = JSON.stringify(value)
    if (!places.has(text)) places.set(text, shared.push(value) - 1)
    return places.get(text)!
  }
  return JSON.stringify({
    classId,
    facts: mapValues(facts, (own) => packFacts(own, share)),
    runs: mapValues(runs, (own) => packRuns(own, share)),
    shared,
  })
}

/** [SC60] Writes what is cached about the present learners of some classes. */
export async function saveGradeCache(db: Db, classes: readonly string[], file: string): Promise<void> {
  const lines = [await headerOf()]
  for (const classId of classes) {
    const learners = await listClassLearners(db, classId)
    while (learners.length > 0) {
      const some = learners.splice(0, LEARNERS_PER_LINE)
      const revisions = (key: 'gradesRevision' | 'runsRevision') => some.map((one) => [one.id, one[key]] as const)
      const facts = cachedFacts.listCurrent(db, classId, revisions('gradesRevision'))
      lines.push(lineOf(classId, facts, cachedRuns.listCurrent(db, classId, revisions('runsRevision'))))
      await nextTurn()
    }
  }
  writeAtomic(file, await promisify(gzip)(lines.join('\n'), { level: 1 }), 0o600)
}

/** [SC60] Returns false if there is no file, or another version wrote it. gzip's checksum makes a damaged one throw. */
export async function restoreGradeCache(db: Db, file: string): Promise<boolean> {
  if (!fs.existsSync(file)) return false
  const [header, ...lines] = gunzipSync(fs.readFileSync(file)).toString().split('\n')
  if (header !== (await headerOf())) return false
  for (const line of lines) {
    const { classId, facts, runs, shared } = JSON.parse(line) as Line
    cachedFacts.restore(
      db,
      classId,
      mapValues(facts, (own) => unpackFacts(own, shared)),
    )
    cachedRuns.restore(
      db,
      classId,
      mapValues(runs, (own) => unpackRuns(own, shared)),
    )
  }
  return true
}
