import { File, FingerprintIndex, Region, TokenizedFile } from '@dodona/dolos-core'
import { normaliseToken, pythonTokens } from './python-tokens.ts'

/**
 * Two learners whose programs have much in common that does not come from the lesson. `share`: the percentage of their
 * own code.
 */
export interface SimilarityMatch {
  lesson: string
  learners: [string, string]
  share: number
}

/** The programs that learners submitted for a lesson. `given`: the lesson's own programs, including the solution. */
export interface LessonPrograms {
  lesson: string
  given: string[]
  handedIn: { learner: string; program: string }[]
}

/**
 * The number of tokens in a fingerprint (about three lines), and the number of positions that have at least one
 * fingerprint (about one line).
 */
const LENGTH = 20
const WINDOW = 10
/**
 * The number of common fingerprints that cannot be a coincidence (about ten lines), and the share from which a pair is
 * reported.
 */
const MIN_SHARED_FINGERPRINTS = 8
const SHARE = 50
/** If more learners than this share a fingerprint, they have found it independently. */
const COMMON = 5

function fileOf(name: string, program: string): TokenizedFile {
  const tokens = pythonTokens(program).filter(
    ({ kind }) => kind !== 'space' && kind !== 'newline' && kind !== 'comment',
  )
  return new TokenizedFile(
    new File(name, program),
    tokens.map(normaliseToken),
    tokens.map(({ line }) => new Region(line, 0, line, 0)),
  )
}

/**
 * Finds similar programs as MOSS and Dolos do: by winnowed fingerprints (Schleimer, Wilkerson, Aiken 2003), with the
 * classes of Dolos.
 */
export function findSimilar({ lesson, given, handedIn }: LessonPrograms): SimilarityMatch[] {
  const index = new FingerprintIndex(LENGTH, WINDOW, false, Math.max(COMMON, Math.ceil(handedIn.length / 20)))
  const learners = new Map(handedIn.map(({ learner, program }) => [fileOf(learner, program), learner]))
  index.addFiles([...learners.keys()])
  // Must come after the learners' files: it only marks fingerprints that are already in the index.
  for (const [i, program] of given.entries()) index.addIgnoredFile(fileOf(`given ${i}`, program))
  const own = new Map(index.entries().map(({ file, shared }) => [learners.get(file)!, shared.size]))
  const common = new Map<string, Map<string, number>>()
  for (const fingerprint of index.sharedFingerprints()) {
    const names = fingerprint.ignored
      ? []
      : fingerprint
          .files()
          .map((file) => learners.get(file)!)
          .sort()
    names.forEach((one, i) => {
      const others = common.get(one) ?? new Map<string, number>()
      for (const other of names.slice(i + 1)) others.set(other, (others.get(other) ?? 0) + 1)
      common.set(one, others)
    })
  }
  return [...common]
    .flatMap(([one, others]) =>
      [...others].flatMap(([other, count]): SimilarityMatch[] => {
        const share = Math.round((200 * count) / (own.get(one)! + own.get(other)!))
        return count >= MIN_SHARED_FINGERPRINTS && share >= SHARE ? [{ lesson, learners: [one, other], share }] : []
      }),
    )
    .sort((a, b) => b.share - a.share || (a.learners.join('\0') < b.learners.join('\0') ? -1 : 1))
}
