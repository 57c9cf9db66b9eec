import type { Act } from '../../contract/lesson-script.ts'
import { findClosestName } from '../../lab/problems.ts'
import { splitWords } from '../../lib/shell-split.ts'
import { findNamed, readDuration, WrongCondition, type ConditionTargets } from './step-conditions.ts'

/** `meanwhile` changes the act before it, which may belong to an earlier link. */
export type WrittenAct = Act | { do: 'meanwhile' }

const FORMS = {
  send: '`send REQUEST`, also with `3 times` and `with timeout 1s` after it',
  meanwhile: '`meanwhile`',
  inject: '`inject FAULT`',
  clear: '`clear FAULT`, or `clear` for all',
  crash: '`crash SERVICE`',
  stop: '`stop SERVICE`',
  restart: '`restart SERVICE`',
  publish: "`publish BROKER CHANNEL 'BODY'`",
  wait: '`wait 10s`',
  kubectl: '`kubectl ARGUMENTS`',
  edit: "`edit PATH`, or `edit PATH 'OLD' 'NEW'`",
  solve: '`solve`',
  run: '`run`',
}
type Verb = keyof typeof FORMS
const VERBS = Object.keys(FORMS) as Verb[]

const MAX_LENGTH = 1000
const MAX_TIMES = 100
const MAX_WAIT_MS = 3_600_000

/** [D60] Parses a text such as `clear slow-payments; wait 5s; send show-an-order`. Throws a WrongCondition. */
export function readActs(text: string, targets: ConditionTargets): WrittenAct[] {
  if (text.length > MAX_LENGTH)
    throw new WrongCondition(`these actions have more than ${MAX_LENGTH} characters`, 'Write several links.')
  // A semicolon between quotes belongs to its word.
  const written = (text.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|[^;])+/g) ?? []).filter((one) => one.trim() !== '')
  return (written.length > 0 ? written : ['']).flatMap((one) => readAct(one.trim(), targets))
}

function readAct(text: string, targets: ConditionTargets): WrittenAct[] {
  const { words, error } = splitWords(text)
  if (error !== '') throw new WrongCondition(`\`${text}\` is not an action`, `In it, ${error}.`)
  const [first = '', ...rest] = words
  const verb = VERBS.find((one) => one === first.toLowerCase())
  if (verb === undefined) {
    const near = findClosestName(first, VERBS)
    throw new WrongCondition(
      `\`${text}\` is not an action`,
      `${near === null ? '' : `Did you mean \`${near}\`? `}Actions: ${Object.values(FORMS).join('; ')}.`,
    )
  }
  const acts = readArguments(verb, rest, targets)
  if (acts === null) throw new WrongCondition(`\`${text}\` is not a valid action`, `Write ${FORMS[verb]}.`)
  return acts
}

function readArguments(verb: Verb, words: string[], targets: ConditionTargets): WrittenAct[] | null {
  const text = words.join(' ')
  switch (verb) {
    case 'send': {
      const [, name = '', times = '1', limit] = /^(.*?)(?: (\d+) times)?(?: with timeout (.*))?$/s.exec(text)!
      const saved = findSaved(name, targets.requests, 'request')
      const timeout = limit === undefined ? undefined : readDuration(limit)
      if (timeout === null) return null
      const request = timeout === undefined ? saved : { ...saved, timeout }
      if (Number(times) < 1 || Number(times) > MAX_TIMES)
        throw new WrongCondition(`\`send\` repeats a request 1 to ${MAX_TIMES} times`, 'Give the request `times`.')
      return Array.from({ length: Number(times) }, () => ({ do: verb, request }))
    }
    case 'inject':
    case 'clear':
      if (verb === 'clear' && text === '') return [{ do: verb }]
      return [{ do: verb, fault: findSaved(text, targets.faults, 'fault') }]
    case 'crash':
    case 'stop':
    case 'restart': {
      const isReplica = targets.services.includes(text.replace(/-\d+$/, ''))
      return [{ do: verb, service: isReplica ? text : findNamed(text, targets.services, 'service') }]
    }
    case 'publish': {
      const [broker = '', channel = '', body = ''] = words
      const service = findNamed(broker, targets.services, 'service')
      return words.length === 3 ? [{ do: verb, service, channel, body }] : null
    }
    case 'wait': {
      const ms = readDuration(text)
      if (ms !== null && ms > MAX_WAIT_MS) throw new WrongCondition('`wait` lasts at most an hour', 'Wait less.')
      return ms === null ? null : [{ do: verb, ms }]
    }
    case 'kubectl':
      return words.length === 0 ? null : [{ do: verb, args: words }]
    case 'edit': {
      const [name = '', old, next] = words
      const path = findNamed(name, targets.files, 'file')
      if (words.length === 1) return [{ do: verb, path }]
      return words.length === 3 && old ? [{ do: verb, path, replace: [old, next!] }] : null
    }
    case 'meanwhile':
    case 'solve':
    case 'run':
      return words.length === 0 ? [{ do: verb }] : null
  }
}

function findSaved<T extends { name: string }>(text: string, all: T[], kind: 'request' | 'fault'): T {
  const names = all.map(({ name }) => name)
  return all[names.indexOf(findNamed(text, names, kind))]!
}

/**
 * Returns the acts without `meanwhile`, which marks the request or command before it. `earlier`: the act before the
 * first. Throws a WrongCondition.
 */
export function applyMeanwhile(written: readonly WrittenAct[], earlier?: Act): Act[] {
  const acts: Act[] = []
  for (const act of written) {
    const last = acts.at(-1) ?? earlier
    if (act.do !== 'meanwhile') acts.push(act)
    else if (last?.do === 'send' || last?.do === 'kubectl') last.meanwhile = true
    else
      throw new WrongCondition(
        '`meanwhile` does not follow a request or a kubectl command',
        'Put it between the one that takes long, and what the learner does without waiting for it.',
      )
  }
  return acts
}
