import { namesOfChecks } from '../../contract/check-names.ts'
import type { Lesson, LessonCard } from '../../contract/lesson.ts'
import { PANELS } from '../../contract/panels.ts'
import { LANGUAGES } from '../../course/lesson/highlight.ts'
import { CODES, VIEWS } from '../../course/lesson/figures.ts'
import { CONTAINERS } from '../../course/lesson/markdown-containers.ts'
import { frontmatterSchema } from '../../course/lesson/schema.ts'
import { slug } from '../../course/lesson/slug.ts'

export interface Suggestion {
  text: string
  detail?: string | undefined
}

/** What a lesson's text can name. */
export interface LinkableNames extends Pick<Lesson, 'requests' | 'faults' | 'checks'> {
  files: readonly string[]
  services: readonly string[]
  pictures: readonly string[]
  templates: readonly string[]
  lessons: readonly Pick<LessonCard, 'id' | 'title'>[]
}

const plain = (texts: readonly string[]): Suggestion[] => texts.map((text) => ({ text }))
const saved = (items: readonly { name: string }[], text: (name: string) => string): Suggestion[] =>
  items.map(({ name }) => ({ text: text(slug(name)), detail: name }))

const links = ({ requests, faults, files, lessons }: LinkableNames): Suggestion[] => [
  ...saved(requests, (name) => `request:${name}`),
  ...saved(faults, (name) => `fault:${name}`),
  ...plain(files.map((path) => `file:${path}`)),
  ...plain(PANELS.map((panel) => `panel:${panel}`)),
  ...lessons.map(({ id, title }) => ({ text: `lesson:${id}`, detail: title })),
]

const conditions = ({ requests, faults, checks, services, files }: LinkableNames): Suggestion[] => [
  ...saved(requests, (name) => `request ${name} gets 200`),
  ...['active', 'cleared'].flatMap((state) => saved(faults, (name) => `fault ${name} is ${state}`)),
  ...plain([...namesOfChecks(checks).map((name) => `check ${name} passes`), 'checks pass']),
  ...plain(services.flatMap((name) => ['is ready', 'crashes', 'returns 503'].map((does) => `service ${name} ${does}`))),
  ...plain(files.map((path) => `file ${path} is edited`)),
]

/** Each pattern matches the line up to the cursor. Its group is what has been typed of the suggestion. */
type Rule = [line: RegExp, offer: (names: LinkableNames) => Suggestion[]]

const IN_FRONTMATTER: Rule[] = [
  [/^template:\s+(\S*)$/, ({ templates }) => plain(templates)],
  [
    /^(\w*)$/,
    () =>
      Object.entries(frontmatterSchema.shape).map(([key, { description }]) => ({
        text: `${key}: `,
        detail: description,
      })),
  ],
]

const IN_TEXT: Rule[] = [
  [/!\[[^\]]*\]\(([^)\s]*)$/, ({ pictures }) => plain(pictures)],
  [/\]\(([^)\s]*)$/, links],
  [/^\s*:{3,} (\w*)$/, () => Object.entries(CONTAINERS).map(([text, detail]) => ({ text, detail }))],
  [/^\s*when: .* while (.*)$/, ({ faults }) => saved(faults, (name) => `fault ${name} is active`)],
  [/^\s*when: (.*)$/, conditions],
  [/^\s*fault: (\S*)$/, ({ faults }) => saved(faults, String)],
  [/^\s*request: (\S*)$/, ({ requests }) => saved(requests, String)],
  [/^\s*view: (.*)$/, () => plain(VIEWS)],
  [/^\s*code: (\S*)$/, () => plain(CODES)],
  [/^\s*layout: (\S*)$/, () => plain(['write', 'watch'])],
  [/^\s*```\w+ (\S*)$/, ({ files }) => plain(files)],
  [/^\s*```(\w+)$/, () => plain([...LANGUAGES, 'mermaid'])],
]

/** [AU7] Returns what can follow in a lesson.md, given its text up to the cursor. Each suggestion replaces `typed`. */
export function suggestionsAfter(before: string, names: LinkableNames): { typed: string; suggestions: Suggestion[] } {
  const lines = before.split(/\r?\n/)
  const isInFront = lines.slice(0, -1).filter((line) => /^\uFEFF?---\s*$/.test(line)).length === 1
  for (const [pattern, offer] of isInFront ? IN_FRONTMATTER : IN_TEXT) {
    const typed = pattern.exec(lines.at(-1)!)?.[1]
    if (typed !== undefined) return { typed, suggestions: offer(names) }
  }
  return { typed: '', suggestions: [] }
}
