/**
 * The text that a platform stores for a learner: `cmi.suspend_data` in SCORM, a state document in cmi5. It is a list of
 * records, each ended by a semicolon, so a platform that cuts it off damages only the last ones:
 *
 *     faultline1;r,LESSON,PASSED,TOTAL,POINTS,MAX,SCORING,MINUTE;…;w,LESSON,VERSION,DIFF,CHECKSUM;…;end
 *
 * It has only characters that need no escaping in forms, XML or JavaScript strings.
 */
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { shortHash } from './short-hash.ts'
import { getLastEditTime, type VersionVector } from './version-vector.ts'

/** A lesson's best result. `passed` and `total` count checks; `finished` is in ms since 1970. */
export interface StoredResult extends Pick<LessonProgress, 'total' | 'points' | 'pointsMax' | 'scoring' | 'finished'> {
  passed: number
}
/** A lesson's files. `diff` comes from work-diff.ts. */
export interface StoredWork {
  version: VersionVector
  diff: string
}
/** Both maps are indexed by `keyOf`. */
export interface ResumeData {
  results: Map<string, StoredResult>
  work: Map<string, StoredWork>
}

export const hashLessonId = (lessonId: string): string => shortHash(lessonId)

const START = 'faultline1;'
const END = 'end'
const MINUTE = 60_000
const POINTS = String.raw`(\d{1,6}(?:\.\d\d?)?)`
const RESULT = new RegExp(String.raw`^r,(\w{6}),(\d{1,4}),(\d{1,4}),${POINTS},${POINTS},([ge]?),([0-9a-z]{0,6})$`)
const SCORINGS = ['guards', 'estimate'] as const
const WORK = /^(w,(\w{6}),([0-9a-z.]{5,96}),([\w-]*)),(\w{6})$/
/** The length of a browser's name in a version vector. */
export const BROWSER_NAME_LENGTH = 4

/**
 * Writes at most `room` characters: the results, then as much work as fits, most recent first. `leftOut` has the keys
 * of the lessons whose work or result is missing.
 */
export function writeResumeData({ results, work }: ResumeData, room: number): { text: string; leftOut: string[] } {
  const latestFirst = [...work].sort(([, a], [, b]) => getLastEditTime(b.version) - getLastEditTime(a.version))
  const records = [
    ...[...results].map(([key, result]) => [key, resultRecord(key, result)] as const),
    ...latestFirst.map(([key, one]) => [key, workRecord(key, one)] as const),
  ]
  let text = START
  const leftOut = new Set<string>()
  for (const [key, record] of records) {
    if (text.length + record.length + 1 + END.length <= room) text += `${record};`
    else leftOut.add(key)
  }
  return { text: text + END, leftOut: [...leftOut] }
}

function resultRecord(key: string, { passed, total, points, pointsMax, scoring, finished }: StoredResult): string {
  const minute = finished === undefined ? '' : Math.floor(finished / MINUTE).toString(36)
  return ['r', key, passed, total, Number(points.toFixed(2)), Number(pointsMax.toFixed(2)), scoring?.[0], minute].join()
}

function workRecord(key: string, { version, diff }: StoredWork): string {
  const history = Object.entries(version)
    .map(([browser, time]) => browser + time.toString(36))
    .join('.')
  const record = ['w', key, history, diff].join()
  return `${record},${shortHash(record)}`
}

/** Reads every record that is intact. It never throws: the text comes from outside and may be anything. */
export function readResumeData(text: string): ResumeData & { isDamaged: boolean } {
  const data: ResumeData = { results: new Map(), work: new Map() }
  if (!text.startsWith(START)) return { ...data, isDamaged: text !== '' }
  const records = text.slice(START.length).split(';')
  // A platform may be left with a shorter or a padded end marker (scorm.ts).
  const hasEnd = /^end?\.*$/.test(records.pop()!)
  const unread = records.filter((record) => !readResult(record, data) && !readWork(record, data))
  return { ...data, isDamaged: !hasEnd || unread.length > 0 }
}

function readResult(record: string, { results }: ResumeData): boolean {
  const [, key, ...fields] = RESULT.exec(record) ?? []
  if (key === undefined) return false
  const [passed, total, points, pointsMax] = fields.map(Number) as [number, number, number, number]
  if (passed > total || points > pointsMax) return false
  const scoring = SCORINGS.find((name) => name[0] === fields.at(-2))
  const finished = parseInt(fields.at(-1)!, 36) * MINUTE
  results.set(key, {
    passed,
    total,
    points,
    pointsMax,
    ...(scoring && { scoring }),
    ...(finished >= 0 && { finished }),
  })
  return true
}

function readWork(record: string, { work }: ResumeData): boolean {
  const [, checked, key = '', history = '', diff = '', checksum] = WORK.exec(record) ?? []
  if (checked === undefined || shortHash(checked) !== checksum) return false
  const edits = history
    .split('.')
    .map((edit): [string, number] => [
      edit.slice(0, BROWSER_NAME_LENGTH),
      parseInt(edit.slice(BROWSER_NAME_LENGTH), 36) || 0,
    ])
  work.set(key, { version: Object.fromEntries(edits), diff })
  return true
}
