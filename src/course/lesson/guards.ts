import { parseDocument } from 'yaml'
import type { LoadedLesson } from '../../contract/lesson.ts'

/** [G23] A lesson's `guards` count only in a course that asks for them. A drill or an exam has a rule instead. */
export function applyGuardSetting(hasGuards: boolean, loaded: LoadedLesson): LoadedLesson {
  const { guards = [], ...lesson } = loaded.lesson
  if (!hasGuards) return { ...loaded, lesson }
  const { sitting } = lesson
  return { ...loaded, lesson: { ...lesson, ...(sitting ? { sitting: { ...sitting, guards: true } } : { guards }) } }
}

/** Returns a lesson.md with these `guards`, after its `points`. Everything else stays as it was written. */
export function withGuardsListed(source: string, guards: readonly string[]): string {
  const eol = source.includes('\r\n') ? '\r\n' : '\n'
  const begin = source.indexOf('\n') + 1
  const front = source.slice(begin, begin + source.slice(begin).search(/^---\s*$/m))
  const document = parseDocument(front)
  const endOf = (key: string): number => {
    const [, end] = (document.get(key, true) as { range: number[] }).range
    return front.indexOf('\n', end! - 1) + 1
  }
  const isListed = document.has('guards')
  const from = isListed ? front.search(/^["']?guards["']?\s*:/m) : endOf('points')
  const to = isListed ? endOf('guards') : from
  const lines = guards.map((name) => `  - ${/^\w+$/.test(name) ? name : JSON.stringify(name)}${eol}`)
  const list = guards.length > 0 ? `guards:${eol}${lines.join('')}` : ''
  return source.slice(0, begin + from) + list + source.slice(begin + to)
}
