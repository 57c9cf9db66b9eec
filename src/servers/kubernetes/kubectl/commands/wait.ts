import { SECOND } from '../../../../lib/time.ts'
import { splitAt } from '../arguments.ts'
import { ALL, FILES, SELECTOR, timeoutFlag, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { parseRelaxedPath } from '../output/jsonpath.ts'
import { chosenItems, parseTargets } from '../targets.ts'
import { computeDeadline, createGoal, type WaitCondition } from '../waits.ts'

export const waitCommand: Command = {
  name: 'wait',
  summary: 'Wait until objects meet a condition',
  usage: 'TYPE/NAME... | TYPE -l SELECTOR --for=CONDITION',
  examples: ['job/migrate --for=condition=complete --timeout=2m', 'pods -l app=orders --for=condition=Ready'],
  flags: [
    { name: 'for', type: 'text', help: "condition=NAME[=VALUE], jsonpath='{PATH}'[=VALUE], create or delete." },
    timeoutFlag('How long to wait at most: 30s by default. 0 looks once, and a negative time sets no limit.'),
    ...FILES,
    SELECTOR,
    ALL,
  ],
  run(session, args) {
    const until = untilOf(args.text('for') ?? '')
    const timeout = args.duration('timeout') ?? 30 * SECOND
    const deadline = computeDeadline(session.cluster, timeout < 0 ? null : timeout)
    if (until.type === 'creation') {
      const goals = parseTargets(session, args).map(({ kind, name }) => {
        if (name === undefined) throw new Failure('in a lab, --for=create needs the name of the object')
        return { kind, name, until }
      })
      return { goals, deadline }
    }
    if (until.type === 'deletion') args.values.set('ignore-not-found', ['true'])
    const items = chosenItems(session, args)
    if (items.length === 0 && session.failures.length === 0 && until.type !== 'deletion')
      throw new Failure('no matching resources found')
    return { goals: items.map((item) => createGoal(item, until)), deadline }
  },
}

function untilOf(text: string): WaitCondition {
  const [type, rest] = splitAt(text, '=')
  if (text.toLowerCase() === 'delete') return { type: 'deletion', silent: false }
  if (text.toLowerCase() === 'create') return { type: 'creation' }
  if (type.toLowerCase() === 'condition' && rest !== undefined) {
    const [name, status = 'true'] = splitAt(rest.toLowerCase(), '=')
    return { type: 'condition', name, status }
  }
  if (type !== 'jsonpath' || !rest) throw new Failure(`unrecognized condition: ${quoted(text)}`)
  const [, path = '', value] = /^(.*?)(?:(?<![=!])=(?!=)(.*))?$/s.exec(rest)!
  parseRelaxedPath(path)
  return { type: 'field', path, value: value?.replace(/^['"]|['"]$/g, '') }
}
