import { getFileText } from '../../../contract/files.ts'
import type { Link } from '../../../course/review/lab-state.ts'
import { getTarget } from '../../../course/review/moves.ts'
import { serviceOf } from '../../../course/review/summarise-effects.ts'
import type { Bench } from './stores/bench.ts'
import { expectedLinks } from '../../panels/map/expected-links.ts'

export interface Arrangement {
  /** The names of the services, by their distance from the first. So a link never passes a layer. */
  layers: string[][]
  links: Link[]
}

/** Places the services that the moves act on, and those that they call. */
export function arrangeServices({ lab, files, moves }: Pick<Bench, 'lab' | 'files' | 'moves'>): Arrangement {
  const names = lab.services.map(({ name }) => name)
  const configured = expectedLinks(lab).map(({ from, to }) => ({ from: serviceOf(from), to: serviceOf(to) }))
  const written = lab.services.flatMap(({ name: from, context }) => {
    const code = Object.keys(files)
      .filter((path) => path.startsWith(`${context}/`) && path.endsWith('.py'))
      .map((path) => getFileText(files, path))
      .join()
    return names.filter((to) => code.includes(`://${to}:`)).map((to) => ({ from, to }))
  })
  const all = [...new Map([...configured, ...written].map((link) => [`${link.from} ${link.to}`, link])).values()]

  const shown = new Set(moves.flatMap((move) => getTarget(move) ?? []).filter((name) => names.includes(name)))
  for (const name of shown) for (const { from, to } of all) if (from === name && names.includes(to)) shown.add(to)
  const links = all.filter(({ from, to }) => from !== to && shown.has(from) && shown.has(to))

  const depths = new Map<string, number>()
  for (const root of shown) {
    if (depths.has(root)) continue
    const found = new Map([[root, depths.size === 0 ? 0 : 1]])
    for (const [name, depth] of found)
      for (const { from, to } of links) {
        const other = from === name ? to : to === name ? from : name
        if (!found.has(other)) found.set(other, depth + 1)
      }
    for (const [name, depth] of found) depths.set(name, depth)
  }
  const layers: string[][] = []
  for (const [name, depth] of depths) (layers[depth] ??= []).push(name)
  return { layers, links }
}
