import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { SavedFault, SavedRequest } from '../../contract/lesson.ts'
import type { Action, Review, TrialRequest } from '../../contract/review.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { readLab } from '../../lab/read-lab.ts'
import { PatchError } from '../diff/apply-diff.ts'
import { readDiff } from '../diff/parse-diff.ts'
import { changedFiles, isChange, formatDiffLine } from '../review/changed-files.ts'
import { offeredFaults } from '../review/offered-faults.ts'
import { filesUnder, foldersUnder } from './overlay.ts'
import { ACTION_KEYS, reviewSchema, type WrittenAction } from './review-schema.ts'
import { findNamed, WrongCondition } from './step-conditions.ts'
import { readYaml } from './yaml.ts'

interface Context {
  /** The project as the solution leaves it. */
  solved: Files
  requests: SavedRequest[]
  faults: SavedFault[]
}

/** What the page offers to a reviewer. */
interface Offers extends Omit<Context, 'solved'> {
  services: string[]
}

const FILES = ['review.yaml', 'change.diff']

/** [RV1] Reads reviews/NAME/: review.yaml, and a diff against the solution. */
export function readReviews(files: Files, context: Context, problems: SourceProblem[]): Review[] {
  const names = foldersUnder(files, 'reviews')
  if (names.length === 0) return []
  const lab = readLab(context.solved).lab ?? { services: [] }
  const offers = {
    requests: context.requests,
    faults: offeredFaults(context.faults, lab),
    services: lab.services.map(({ name }) => name),
  }
  return names.flatMap(
    (name) => readReview(name, filesUnder(files, `reviews/${name}`), context.solved, offers, problems) ?? [],
  )
}

function readReview(
  name: string,
  files: Files,
  solved: Files,
  offers: Offers,
  problems: SourceProblem[],
): Review | null {
  const report = (file: string, line: number, message: string, help: string): null => {
    problems.push({ file: `reviews/${name}/${file}`, line, key: '', message, help })
    return null
  }
  const shape = `A review has two files: ${FILES.join(' and ')}.`
  const other = Object.keys(files).find((file) => !FILES.includes(file))
  if (other !== undefined) return report(other, 1, 'nothing reads this file', shape)
  const missing = FILES.find((file) => getFileText(files, file) === undefined)
  if (missing !== undefined) return report(missing, 1, `the review ${name} has no ${missing}`, shape)

  const { data, lineOf } = readYaml(
    getFileText(files, 'review.yaml')!,
    reviewSchema,
    `reviews/${name}/review.yaml`,
    problems,
  )
  const diff = getFileText(files, 'change.diff')!
  const hunks = readDiff(diff, `reviews/${name}/change.diff`, problems)
  if (data === null || hunks.length === 0) return null
  let changes: string[]
  try {
    changes = changedFiles(solved, { hunks }).flatMap(({ lines }) => lines.filter(isChange).map(formatDiffLine))
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    const starts = diff.split('\n').flatMap((line, i) => (line.startsWith('@@') ? [i + 1] : []))
    return report(
      'change.diff',
      starts.at(hunks.indexOf(error.hunk) - hunks.length)!,
      `this change does not fit the solution: ${error.message}`,
      'The lines that begin with a space or - must occur in the solution exactly once. Update them, or add more of them.',
    )
  }
  const { bug, ...texts } = data
  if (bug === undefined) return { name, ...texts, hunks }

  const lines = bug.lines.map((line) => `${line[0]} ${line.slice(1).trim()}`)
  const lost = lines.findIndex((line) => !changes.includes(line))
  if (lost >= 0)
    return report(
      'review.yaml',
      lineOf('bug', 'lines', lost),
      `the change has no line "${lines[lost]}"`,
      `Copy one of its lines, with the sign: ${formatCodeList(changes)}.`,
    )
  const proof = bug.proof.flatMap((written, i) => {
    try {
      return [actionOf(written, offers)]
    } catch (error) {
      if (!(error instanceof WrongCondition)) throw error
      return report('review.yaml', lineOf('bug', 'proof', i), error.message, error.help) ?? []
    }
  })
  return { name, ...texts, hunks, bug: { lines, proof } }
}

const named = <T extends { name: string }>(text: string, all: T[], kind: 'fault' | 'request'): T => {
  const names = all.map(({ name }) => name)
  return all[names.indexOf(findNamed(text, names, kind))]!
}

/** Throws a WrongCondition. */
function actionOf(written: WrittenAction, { requests, faults, services }: Offers): Action {
  const { send, inject, wait, restart, kubectl } = written
  const keys = Object.keys(written)
  if (ACTION_KEYS.filter((key) => keys.includes(key)).length !== 1 || (send === undefined && keys.length > 1))
    throw new WrongCondition(
      'a step of a proof does exactly one thing',
      `Give it one of ${formatCodeList([...ACTION_KEYS])}. Only \`send\` takes further keys.`,
    )
  if (send !== undefined) return { do: 'send', request: requestOf(send, written, requests) }
  if (inject !== undefined) return { do: 'inject', fault: named(inject, faults, 'fault') }
  if (wait !== undefined) return { do: 'wait', seconds: wait }
  if (restart !== undefined) return { do: 'restart', service: findNamed(restart, services, 'service') }
  return kubectl === undefined ? { do: 'clear' } : { do: 'kubectl', command: kubectl }
}

function requestOf(text: string, written: WrittenAction, saved: SavedRequest[]): TrialRequest {
  const { send: _send, json, body, headers = {}, ...pace } = written
  const [, method, url] = /^([A-Z]+) (http:\/\/\S+)$/.exec(text) ?? []
  const { name: _name, ...base }: SavedRequest =
    method === undefined ? named(text, saved, 'request') : { name: '', method, url: url!, headers: [], body: '' }
  const given: [string, string][] = Object.entries(headers)
  const type: [string, string][] = json === undefined ? [] : [['content-type', 'application/json']]
  const byName = new Map([...type, ...base.headers, ...given].map((pair) => [pair[0].toLowerCase(), pair]))
  return {
    ...base,
    ...(pace as Pick<TrialRequest, 'times' | 'every' | 'timeout'>),
    headers: [...byName.values()],
    body: json === undefined ? (body ?? base.body) : JSON.stringify(json),
  }
}
