import { diffArrays } from 'diff'
import { isReadOnlyCommand as isReading } from '../../../src/contract/kubectl.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { slug } from '../../../src/course/lesson/slug.ts'
import { parseLine, type WalkLine } from '../../lessons/walk-line.ts'
import type { Walk } from '../../lessons/walks.ts'
import type { Sight } from './sights.ts'

/** Turns a lesson's walk into clicks on its text, and finds a place for each link that the walk leaves out. */

type Kind = 'request' | 'fault' | 'panel' | 'file' | 'kubectl'

export interface Link {
  kind: Kind
  /** As the author wrote it: `order-two-cups`, `logs`, `orders/main.py`, `kubectl get pods`. */
  name: string
  line?: number
  /** Its position among the live links of the text. */
  index: number
  /** The step that contains it or precedes it, counted from 0. */
  step: number
}

/**
 * Besides the verbs of a walk, there are `open` for a panel or a file, and `toggle` and `try` for a fault and a kubectl
 * command that the walk leaves out.
 */
export interface Move extends WalkLine {
  /** Absent if the move is not a click on the text. */
  link?: Link
  sight?: Sight
}

/** `rest` continues in the solution's lab, with the links that would have disturbed the walk. */
export type Plan = Record<'start' | 'solution' | 'rest', Move[]>

type Text = Pick<Lesson, 'prose' | 'requests'>

const KINDS: Record<string, Kind> = {
  send: 'request',
  begin: 'request',
  inject: 'fault',
  clear: 'fault',
  kubectl: 'kubectl',
  failing: 'kubectl',
}
const VERBS: Record<Kind, string> = { request: 'send', fault: 'toggle', panel: 'open', file: 'open', kubectl: 'try' }

const ENTITIES: Record<string, string> = { quot: '"', lt: '<', gt: '>', amp: '&' }
const unescaped = (html: string): string => html.replace(/&(quot|lt|gt|amp);/g, (_, name: string) => ENTITIES[name]!)

function linksOf({ prose }: Text): Link[] {
  const html = prose.map((section) => section.html).join('')
  const links: Link[] = []
  let steps = 0
  for (const [, kind, value = '', line] of html.matchAll(
    /<(?:a|div) [^>]*data-(step|request|fault|panel|file|kubectl)="([^"]*)"(?: data-line="(\d+)")?/g,
  )) {
    if (kind === 'step') steps++
    else
      links.push({
        kind: kind as Kind,
        name: kind === 'file' ? value : kind === 'kubectl' ? unescaped(value) : slug(value),
        ...(line === undefined ? {} : { line: Number(line) }),
        index: links.length,
        step: Math.max(0, steps - 1),
      })
  }
  return links
}

/** Matches as many lines as possible with unused links in the text's order. The others click the nearest link again. */
function follow(lines: string[], links: Link[], unused: Set<Link>): Move[] {
  const moves: Move[] = lines.map(parseLine)
  const isFor = (move: Move, link: Link): boolean => KINDS[move.verb] === link.kind && move.name === link.name
  const candidates = [...unused]
  let [m, l] = [0, 0]
  for (const { count, added, removed } of diffArrays(
    moves.map(({ verb, name }) => `${KINDS[verb]} ${name}`),
    candidates.map(({ kind, name }) => `${kind} ${name}`),
  )) {
    if (!added && !removed) for (let i = 0; i < count; i++) moves[m + i]!.link = candidates[l + i]!
    if (!added) m += count
    if (!removed) l += count
  }
  let at = moves.find(({ link }) => link !== undefined)?.link?.index ?? 0
  for (const move of moves) {
    const distance = ({ index }: Link): number => Math.abs(index - at)
    const [nearest] = links.filter((link) => isFor(move, link)).sort((a, b) => distance(a) - distance(b))
    const link = move.link ?? nearest
    if (link === undefined) continue
    move.link = link
    at = link.index
    unused.delete(link)
  }
  return moves
}

const clickOn = (link: Link): Move => ({ verb: VERBS[link.kind], name: link.name, link })

/** Adds the links that only look, such as a panel or a GET, where they stand beside a link of the walk. */
function withNeighbours(moves: Move[], links: Link[], unused: Set<Link>, { requests }: Text): Move[] {
  const onlyLooks = ({ kind, name }: Link): boolean =>
    kind === 'request'
      ? requests.find((saved) => slug(saved.name) === name)?.method === 'GET'
      : kind === 'kubectl'
        ? isReading(name.split(' ').slice(1))
        : kind !== 'fault'
  const take = (from: Link, direction: 1 | -1): Move[] => {
    const link = links[from.index + direction]
    if (link === undefined || link.step !== from.step || !onlyLooks(link) || !unused.delete(link)) return []
    return direction === 1 ? [clickOn(link), ...take(link, 1)] : [...take(link, -1), clickOn(link)]
  }
  const all: Move[] = []
  let following: Move[] = []
  for (const move of moves) {
    if (move.verb !== 'wait') all.push(...following.splice(0))
    if (move.link === undefined) all.push(move)
    else {
      all.push(...take(move.link, -1), move)
      following = take(move.link, 1)
    }
  }
  return [...all, ...following]
}

export function planOf(text: Text, walk: Walk, sights: Sight[]): Plan {
  const links = linksOf(text)
  const unused = new Set(links)
  const [start, solution] = [follow(walk.start, links, unused), follow(walk.solution, links, unused)]
  const plan: Plan = {
    start: withNeighbours(start, links, unused, text),
    solution: withNeighbours(solution, links, unused, text),
    rest: [...unused].map(clickOn),
  }
  for (const sight of sights) {
    const link = links.filter(({ name }) => name === sight.link)[(sight.nth ?? 1) - 1]
    if (link === undefined) throw new Error(`sights.ts: the text has no link number ${sight.nth ?? 1} to ${sight.link}`)
    if (sight.solved === true) plan.start = plan.start.filter((move) => move.link !== link)
    if (sight.again === true || sight.solved === true) plan.solution.push({ ...clickOn(link), sight })
    else [...plan.start, ...plan.solution, ...plan.rest].find((move) => move.link === link)!.sight = sight
  }
  return plan
}
