import { matchesLabelSelector } from '../../../contract/kubernetes.ts'
import type { Arguments } from './arguments.ts'
import { Failure, quoted } from './failure.ts'
import { hasFileArguments, readFileArguments } from './manifest-files.ts'
import { evaluate, parsePath, formatJsonValue } from './output/jsonpath.ts'
import { itemNamed, listItems, notFound, resourceNamed, resourcesNamed, type Item } from './resources.ts'
import { parseSelector } from './selector.ts'
import type { Session } from './session.ts'

/** What a command line points at. Without a name, it is every object of the kind that the selectors let through. */
export interface Target {
  kind: Item['kind']
  name?: string
}

/** Reads TYPE, TYPE NAME..., TYPE/NAME... or -f. Source of the messages: cli-runtime/pkg/resource/builder.go. */
export function parseTargets(session: Session, args: Arguments, words = args.words): Target[] {
  if (hasFileArguments(args)) {
    if (words.length > 0)
      throw new Failure(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      )
    return readFileArguments(session, args).objects.map(({ object }) => ({
      kind: object.kind,
      name: object.metadata.name,
    }))
  }
  const [type, ...names] = words
  if (type === undefined) throw new Failure(NO_TARGET)
  const targets = words.some((word) => word.includes('/'))
    ? pairsOf(words)
    : resourcesNamed(type).flatMap(({ kind }): Target[] =>
        names.length > 0 ? names.map((name) => ({ kind, name })) : [{ kind }],
      )
  if (targets.some(({ name }) => name === '')) throw new Failure('resource name may not be empty')
  if (targets[0]!.name !== undefined && (args.text('selector') || args.on('all')))
    throw new Failure(
      type.includes('/')
        ? 'selectors and the all flag cannot be used when passing resource/name arguments'
        : 'name cannot be provided when a selector is specified',
    )
  return targets
}

const NO_TARGET = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

function pairsOf(words: string[]): Target[] {
  if (!words.every((word) => word.includes('/')))
    throw new Failure(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    )
  return words.map((word) => {
    const [type, name, more] = word.split('/')
    if (more !== undefined) throw new Failure('arguments in resource/name form may not have more than one slash')
    if (!type || !name || type.includes(','))
      throw new Failure('arguments in resource/name form must have a single resource and name')
    return { kind: resourceNamed(type).kind, name }
  })
}

/** The targets' objects. A missing one is a failure of the session, unless --ignore-not-found is given. */
export function findItems(session: Session, args: Arguments, targets: Target[]): Item[] {
  const selector = parseSelector(args.text('selector') ?? '')
  const hasFields = fieldFilter(args.text('field-selector') ?? '')
  return targets.flatMap(({ kind, name }) => {
    if (name === undefined)
      return listItems(session.cluster, kind).filter(
        (item) => matchesLabelSelector(selector, item.metadata.labels) && hasFields(item),
      )
    const item = itemNamed(session.cluster, kind, name)
    if (!item && !args.on('ignore-not-found')) session.failures.push(notFound(kind, name))
    return item ? [item] : []
  })
}

/** For a command that changes objects or waits for them: a type alone is not enough. */
export function chosenItems(session: Session, args: Arguments, words = args.words): Item[] {
  const targets = parseTargets(session, args, words)
  const selected = args.on('all') || args.text('selector') || args.text('field-selector')
  if (!selected && targets.some(({ name }) => name === undefined))
    throw new Failure('resource(s) were provided, but no name was specified')
  return findItems(session, args, targets)
}

function fieldFilter(text: string): (item: Item) => boolean {
  const terms = text
    .split(',')
    .filter(Boolean)
    .map((term) => {
      const [, field, operator, value] = /^([\w.]+)(==?|!=)(.*)$/.exec(term) ?? []
      if (!field) throw new Failure(`invalid selector: '${text}'; can't understand ${quoted(term)}`)
      return { path: parsePath(`.${field}`), equal: operator !== '!=', value }
    })
  return (item) =>
    terms.every(({ path, equal, value }) => (formatJsonValue(evaluate(path, item)[0] ?? '') === value) === equal)
}
