import type { Token } from 'markdown-it'
import { FIGURE_ATTRIBUTE, type FigureVersion, type FigureView } from '../../contract/figure.ts'
import type { Act, CueOf } from '../../contract/lesson-script.ts'
import { computeFilesDigest } from '../../contract/link-encoding.ts'
import { findClosestName, formatCodeList } from '../../lab/problems.ts'
import { applyMeanwhile, readActs } from './acts.ts'
import { getDirectives, type Directive } from './directives.ts'
import { readContainerTitle } from './markdown-containers.ts'
import type { ProseOptions } from './prose-options.ts'
import { findNamed, WrongCondition, type ConditionTargets } from './step-conditions.ts'

export type FigureOptions = Pick<ProseOptions, 'file' | 'line' | 'conditions' | 'problems' | 'targets'>

export const VIEWS = [
  'calls to SERVICE',
  'calls in progress at SERVICE',
  'response times of SERVICE',
  'backlog of CHANNEL',
  'sequence',
  'trace',
]
const LABELS: Record<FigureVersion['code'], string> = {
  starter: 'The starter',
  here: 'The code so far',
  solution: 'The solution',
}
export const CODES = Object.keys(LABELS) as FigureVersion['code'][]
const MAX_ACTS = 300

/**
 * [D90] Reads the figure that `tokens[at]` opens, and gives its element an id. Returns nothing if it has a mistake.
 * `nth`: how many figures come before it.
 */
export function readFigure(tokens: Token[], at: number, nth: number, options: FigureOptions): CueOf<'figure'>[] {
  const { file, line, conditions, problems, targets } = options
  const token = tokens[at]!
  const first = token.map![0]
  let isSound = true
  const report = (where: number, message: string, help: string): void => {
    isSound = false
    problems.push({ file, line: line + where, key: '', message, help })
  }
  const named = (name: string): Directive[] => getDirectives(token).filter((one) => one.name === name)
  const each = <T>(name: string, read: (text: string) => T[]): T[] =>
    named(name).flatMap(({ value, line: where }) => {
      try {
        return read(value)
      } catch (error) {
        if (!(error instanceof WrongCondition)) throw error
        // Without a lab, no service is known. That is already reported.
        if (conditions.services.length > 0) report(where, error.message, error.help)
        isSound = false
        return []
      }
    })

  const title = readContainerTitle(token, 'figure', '')
  if (title === '')
    report(first, 'this figure has no caption', 'Say what it shows: `::: figure Four waves of retries`.')
  const next = tokens[at + 1]!
  if (next.type !== 'container_figure_close')
    report(
      (tokens[at + 2]?.map ?? token.map!)[0],
      'this line is not part of a figure',
      'A figure has only the lines `view:`, `code:`, `before:` and `do:`, with no blank line between them.',
    )
  else if (named('view').length !== 1)
    report(named('view')[1]?.line ?? first, 'a figure needs one `view:` line', `Views: ${formatCodeList(VIEWS)}.`)
  else if (named('do').length === 0)
    report(first, 'this figure does nothing to the lab', 'Add a line such as `do: send REQUEST`.')
  const third = named('code')[2]
  if (third) report(third.line, 'a figure compares at most two versions', 'Draw the third in another figure.')

  const [view] = each('view', (text) => [readView(text, conditions)])
  const written = each('code', (text) => [readVersion(text)])
  const [before, acts] = ['before', 'do'].map((name) => each(name, (text) => readLabActs(text, conditions))) as [
    Act[],
    Act[],
  ]
  if (before.length + acts.length > MAX_ACTS)
    report(first, `this figure has more than ${MAX_ACTS} actions`, 'Give a saved request `times` instead.')
  if (!isSound || view === undefined) return []

  const versions: FigureVersion[] = written.length > 0 ? written : [{ code: 'here', label: '' }]
  const figure = { title, view, versions, before, acts }
  // Variants of a lesson share a folder in a site, and a browser may have kept an earlier figure.
  const id = computeFilesDigest({ ...targets.files, '': JSON.stringify([nth, figure, targets.solution]) }).slice(0, 8)
  token.attrSet(FIGURE_ATTRIBUTE, id)
  return [{ is: 'figure', line: line + first, id, ...figure }]
}

function readView(text: string, { services }: ConditionTargets): FigureView {
  const caller = (name: string): string => (name === 'you' ? 'client' : findNamed(name, services, 'service'))
  const [, kind, service, from] =
    /^(calls to|calls in progress at|response times of) (\S+)(?: from (\S+))?$/.exec(text) ?? []
  if (kind !== undefined) {
    const is = kind.replace(/ \w+$/, '') as 'calls' | 'calls in progress' | 'response times'
    return { is, service: findNamed(service!, services, 'service'), ...(from && { from: caller(from) }) }
  }
  const channel = /^backlog of (\S+)$/.exec(text)?.[1]
  if (channel !== undefined) return { is: 'backlog', channel }
  const [isSequence, among] = /^sequence(?: of (.+))?$/.exec(text) ?? []
  if (isSequence) return { is: 'sequence', among: among?.split(',').map((name) => caller(name.trim())) ?? [] }
  if (text === 'trace') return { is: 'trace' }
  throw new WrongCondition(`\`${text}\` is not a view`, `Views: ${formatCodeList(VIEWS)}.`)
}

function readVersion(text: string): FigureVersion {
  const [, name = '', label] = /^(.*?)(?: as (.+))?$/s.exec(text)!
  const code = CODES.find((one) => one === name)
  if (code !== undefined) return { code, label: label ?? LABELS[code] }
  const near = findClosestName(name, CODES)
  throw new WrongCondition(
    `\`${name}\` is not a version of the code`,
    `${near ? `Did you mean \`${near}\`? ` : ''}Write one of ${formatCodeList(CODES)} on each \`code:\` line, and optionally \`as LABEL\`.`,
  )
}

function readLabActs(text: string, conditions: ConditionTargets): Act[] {
  const acts = applyMeanwhile(readActs(text, conditions))
  const wrong = acts.find((act) => act.do === 'edit' || act.do === 'solve' || act.do === 'run')
  if (wrong === undefined) return acts
  throw new WrongCondition(
    `a figure cannot \`${wrong.do}\``,
    'Each version runs once, in a fresh lab. Choose its code with `code:`.',
  )
}
