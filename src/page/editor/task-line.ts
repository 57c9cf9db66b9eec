import type { Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'

/**
 * [U51] Returns the line of a file at which a lesson's work begins: the first that an exercise links to, or else the
 * text. Returns null if there is none, or if the file has been edited, because its lines may have moved.
 */
export function taskLine({ prose, start }: Lesson, path: string, files: Files): number | null {
  if (start[path] !== files[path]) return null
  const page = new DOMParser().parseFromString(prose.map(({ html }) => html).join(''), 'text/html')
  const links = [...page.querySelectorAll<HTMLElement>('a[data-line]')].filter(
    ({ dataset }) => dataset['file'] === path,
  )
  const first = links.find((link) => link.closest('.callout-exercise')) ?? links[0]
  return first === undefined ? null : Number(first.dataset['line'])
}
