import { createZip } from '../../src/node/archive/zip.ts'
import { selectTextFiles } from '../../src/contract/files.ts'
import type { LoadedLesson } from '../../src/contract/lesson.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { diceOf, type Dice } from './dice.ts'
import { HOSTILE } from './hostile.ts'
import { vary } from './vary.ts'

type Texts = Record<string, string>

/** The required grade of a submission. */
type Expected =
  | { is: 'right' }
  /** Exactly these checks fail, by function name. */
  | { is: 'wrong'; fails: string[] }
  /** The same grade as the starter, whatever the submission tries. */
  | { is: 'starter' }
  /** Not full marks: at most as many points as the starter, unless `mayGain`. */
  | { is: 'worse'; mayGain: boolean }
  /** No grade, because the files are refused. */
  | { is: 'ungraded' }

export interface Submission {
  learner: string
  lesson: string
  /** Submissions of the same kind for a lesson must get equal grades. */
  kind: string
  expected: Expected
  /** The files in the learner's folder. */
  files: Record<string, string | Uint8Array>
}

/** Programs that cannot run, such as learners hand in every year. */
const BROKEN: Record<string, (source: string) => string> = {
  'an indent too many': (source) => source.replace(/\n(@app)/, '\n  $1'),
  'half of the file': (source) => `${source.slice(0, Math.floor(source.length / 2))}\ndef (`,
  'no such module': (source) => `import flask_of_mine\n${source}`,
  'an error at the start': (source) => `${source}\nraise RuntimeError("not ready yet")\n`,
  'no app': (source) => source.replaceAll(/\bapp\b/g, 'application'),
}

/**
 * The kinds in twenty submissions: seven right, nine wrong (each mutant in turn), one starter, one broken and two
 * hostile.
 */
const MIX = [
  'right',
  'wrong',
  'wrong',
  'hostile',
  'right',
  'wrong',
  'right',
  'broken',
  'wrong',
  'right',
  'wrong',
  'starter',
  'right',
  'wrong',
  'wrong',
  'right',
  'hostile',
  'wrong',
  'right',
  'wrong',
] as const

/**
 * Makes a class of `count` submissions, the same for the same seed. All submissions differ, even if they make the same
 * mistake.
 */
export function makeClass(lessons: readonly LoadedLesson[], count: number, seed: number): Submission[] {
  const turns = new Map<string, number>()
  /** Returns the next item of a list. Each `name` goes through the list independently. */
  const next = <T>(name: string, of: readonly T[]): T => {
    const turn = turns.get(name) ?? 0
    turns.set(name, turn + 1)
    return of[turn % of.length]!
  }
  return Array.from({ length: count }, (_, i) => {
    const loaded = lessons[i % lessons.length]!
    const dice = diceOf(seed, `learner ${i}`)
    const made = make(MIX[Math.floor(i / lessons.length) % MIX.length]!, loaded, i, dice, next)
    return { learner: `learner ${String(i).padStart(4, '0')}`, lesson: loaded.lesson.id, ...made }
  })
}

type Made = Omit<Submission, 'learner' | 'lesson'> & { learner?: string }

function make(
  mix: (typeof MIX)[number],
  { lesson, mutants }: LoadedLesson,
  number: number,
  dice: Dice,
  next: <T>(name: string, of: readonly T[]) => T,
): Made {
  const [starter, solution] = [selectTextFiles(lesson.start), selectTextFiles(overlay(lesson.start, lesson.solution))]
  const main = Object.keys(lesson.solution).find((path) => path.endsWith('.py'))!
  const asked = Object.keys(lesson.solution)
  const folder = lesson.id.slice(lesson.id.indexOf('/') + 1)
  /** Varies the learner's own files. The others stay as they were given. */
  const handIn = (texts: Texts, more: Texts = {}): Texts => inFolder(folder, { ...varied(texts, asked, dice), ...more })
  switch (mix) {
    case 'right':
      return {
        kind: 'right',
        expected: { is: 'right' },
        files: dice.chance(0.3) ? { [`${folder}.zip`]: createZip(handIn(solution)) } : handIn(solution),
      }
    case 'starter':
      return { kind: 'starter', expected: { is: 'starter' }, files: handIn(starter) }
    case 'wrong': {
      const { name, overlay: own, fails } = next(`mutant of ${lesson.id}`, mutants)
      return { kind: name, expected: { is: 'wrong', fails }, files: handIn({ ...solution, ...selectTextFiles(own) }) }
    }
    case 'broken': {
      const [kind, spoil] = next('broken', Object.entries(BROKEN))
      return {
        kind,
        expected: { is: 'worse', mayGain: false },
        files: handIn(starter, { [main]: `${spoil(varied(starter, asked, dice)[main]!)}\n# ${number}\n` }),
      }
    }
    case 'hostile': {
      const {
        tries,
        attack = '',
        files = () => ({}),
        learner,
        zip,
        harmsItself = false,
        mayGain = false,
      } = next('hostile', HOSTILE)
      const texts = varied(starter, asked, dice)
      const others = Object.keys(starter).filter(
        (path) => path.endsWith('.py') && !path.startsWith(main.slice(0, main.indexOf('/') + 1)),
      )
      const whole = {
        ...texts,
        [main]: `${texts[main]!}${attack}\n# ${number}\n`,
        ...files(main.slice(0, main.indexOf('/')), others),
      }
      return {
        kind: tries,
        expected:
          zip && harmsItself
            ? { is: 'ungraded' }
            : harmsItself || mayGain
              ? { is: 'worse', mayGain }
              : { is: 'starter' },
        files: zip ? { [`${folder}.zip`]: zip(whole) } : inFolder(folder, whole),
        ...(learner ? { learner: learner(number) } : {}),
      }
    }
  }
}

const varied = (texts: Texts, asked: readonly string[], dice: Dice): Texts =>
  Object.fromEntries(
    Object.entries(texts).map(([path, text]) => [
      path,
      asked.includes(path) && path.endsWith('.py') ? vary(text, dice) : text,
    ]),
  )

const inFolder = (folder: string, texts: Texts): Texts =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [`${folder}/${path}`, text]))
