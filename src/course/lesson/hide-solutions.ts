import { selectTextFiles } from '../../contract/files.ts'
import type { Lesson, LoadedLesson, ProseSection } from '../../contract/lesson.ts'
import { NO_REPORT, type SittingRules } from '../../contract/sitting.ts'
import { plainText } from './glossary.ts'

/** [D11] Takes the solutions out of lessons, and finds what other files still show of them. */

/** Shorter lines, such as `return None`, give nothing away. */
const MIN_LINE_LENGTH = 16
const NOT_THE_WORK = /^(#|import |from \S+ import )/

const squeezed = (text: string): string => text.replace(/\s+/g, ' ').trim()
const joined = (texts: readonly string[]): string => squeezed(texts.join('\n'))
const variantsOf = (loaded: LoadedLesson): Lesson[] => (loaded.variants ?? [loaded]).map(({ lesson }) => lesson)

/** The lines that a learner has to write: those of the solution that the starter does not have. */
function solutionLines({ start, solution, sitting }: Lesson): string[] {
  const given = joined(Object.values(selectTextFiles(start)))
  const repairs = (sitting?.tasks ?? []).flatMap((task) => task.solution.map(({ after }) => after ?? ''))
  const lines = [...Object.values(selectTextFiles(solution)), ...repairs]
    .flatMap((text) => text.split('\n'))
    .map(squeezed)
  return [...new Set(lines)].filter(
    (line) => line.length >= MIN_LINE_LENGTH && !NOT_THE_WORK.test(line) && !given.includes(line),
  )
}

/** Returns the lesson without its solution, its mutants, its reviews, and the hints that spell out code. */
export function withoutSolution<L extends LoadedLesson>(loaded: L): L {
  const { lesson, variants } = loaded
  const lines = solutionLines(lesson)
  const spellsOutCode = (hint: string): boolean => {
    const text = plainText(hint)
    return hint.includes('<figure class="code"') || lines.some((line) => text.includes(line))
  }
  return {
    ...loaded,
    mutants: [],
    wrongRepairs: [],
    reviews: [],
    lesson: {
      ...lesson,
      // The names tell the page which files the learner is asked to change.
      solution: Object.fromEntries(Object.keys(lesson.solution).map((path) => [path, ''])),
      hidesSolution: true,
      ...(lesson.steps ? { steps: lesson.steps.map(({ change: _change, ...step }) => step) } : {}),
      ...(lesson.milestone ? { milestone: { ...lesson.milestone, model: {} } } : {}),
      prose: lesson.prose.map((section) => ({ ...section, html: withoutHints(section.html, spellsOutCode) })),
      ...(lesson.sitting ? { sitting: withoutModelAnswers(lesson.sitting) } : {}),
    },
    ...(variants ? { variants: variants.map(withoutSolution) } : {}),
  }
}

/** The page marks a report by the service that it names, so that stays. */
export const withoutModelAnswers = (sitting: SittingRules): SittingRules => ({
  ...sitting,
  solutions: false,
  tasks: sitting.tasks.map((task) => ({
    ...task,
    solution: [],
    ...(task.report ? { report: { ...NO_REPORT, service: task.report.service } } : {}),
  })),
})

/** Returns an exam without its present and earlier tasks, and any other lesson as it is. */
export function withoutPool<L extends LoadedLesson>(loaded: L): L {
  const { lesson, variants } = loaded
  if (!lesson.sitting?.badge) return loaded
  return {
    ...loaded,
    lesson: { ...lesson, sitting: { ...lesson.sitting, daily: false, tasks: [] } },
    earlier: [],
    ...(variants ? { variants: variants.map(withoutPool) } : {}),
  }
}

const HINT = '<details class="hint">'

/** An inner hint is judged first, and the one around it by what remains. */
function withoutHints(html: string, isRemoved: (hint: string) => boolean): string {
  const open = ['']
  const close = (): void => {
    const details = open.pop()!
    if (!details.startsWith(HINT) || !isRemoved(details)) open[open.length - 1] += details
  }
  for (const piece of html.split(/(?=<details\b)|(?<=<\/details>)/)) {
    if (piece.startsWith('<details')) open.push('')
    open[open.length - 1] += piece
    if (piece.endsWith('</details>') && open.length > 1) close()
  }
  while (open.length > 1) close()
  return open[0]!
}

export const countHints = (prose: readonly ProseSection[]): number =>
  prose.reduce((count, { html }) => count + html.split(HINT).length - 1, 0)

/** A place in the site that has lines of a lesson's solution. */
export interface SolutionLeak {
  /** The lesson that has them, and where. */
  lesson: string
  place: 'text' | 'checks' | 'starter'
  lines: number
}

/** Lessons about one framework share a few lines by chance. So much of a solution is no chance. */
const TELLING_SHARE = 1 / 3
const BETWEEN_WORDS = /\W+/

/**
 * Returns a function that finds a lesson's solution in the `published` lessons, the fullest place first. `of`: how many
 * lines there are to find.
 */
export function createLeakFinder(
  published: readonly LoadedLesson[],
): (lesson: Lesson) => { of: number; found: SolutionLeak[] } {
  const places = published.flatMap((loaded) => {
    const all = variantsOf(loaded)
    const place = (name: SolutionLeak['place'], texts: string[]) => {
      const text = joined(texts)
      return { lesson: loaded.lesson.id, place: name, text, words: new Set(text.split(BETWEEN_WORDS)) }
    }
    const conditions = all.map(({ steps, predictions }) => JSON.stringify([steps, predictions]))
    return [
      place('text', [...all.flatMap(({ prose }) => prose.map(({ html }) => plainText(html))), ...conditions]),
      place(
        'checks',
        all.flatMap(({ checks }) => Object.values(checks)),
      ),
      place(
        'starter',
        all.flatMap(({ start }) => Object.values(selectTextFiles(start))),
      ),
    ]
  })
  return (solved) => {
    // A line's first and last word may be part of a longer one in the text.
    const wanted = solutionLines(solved).map((line) => ({ line, inner: line.split(BETWEEN_WORDS).slice(1, -1) }))
    const found = places
      .map(({ lesson, place, text, words }) => {
        // Searching every text for every line would take seconds in a large course.
        const possible = wanted.filter(({ inner }) => inner.every((word) => words.has(word)))
        const isTelling = lesson === solved.id || possible.length >= TELLING_SHARE * wanted.length
        return { lesson, place, lines: isTelling ? possible.filter(({ line }) => text.includes(line)).length : 0 }
      })
      .filter(({ lesson, lines }) => lines > 0 && (lesson === solved.id || lines >= TELLING_SHARE * wanted.length))
    return { of: wanted.length, found: found.toSorted((a, b) => b.lines - a.lines) }
  }
}
