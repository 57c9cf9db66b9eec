import type { Container, KubeObject } from '../../../../contract/kubernetes.ts'
import { getPodTemplate } from '../../../../lab/kubernetes/pods.ts'
import { splitAt } from '../arguments.ts'
import { editObject } from '../edit-object.ts'
import { ALL, FILES, SELECTOR, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { fullName, requireStoredObject } from '../resources.ts'
import { chosenItems } from '../targets.ts'

/** Separates the objects from the KEY=VALUE and KEY- words that follow them. */
export function splitPairs(words: string[], what: string): { names: string[]; pairs: string[] } {
  const isPair = (word: string): boolean => word.indexOf('=') > 0 || /.-$/.test(word)
  const first = words.some(isPair) ? words.findIndex(isPair) : words.length
  const late = words.slice(first).find((word) => !isPair(word))
  if (late !== undefined) throw new Failure(`all resources must be specified before ${what} changes: ${late}`)
  return { names: words.slice(0, first), pairs: words.slice(first) }
}

function podSpecOf(object: KubeObject): { containers: Container[]; initContainers?: Container[] } {
  const pods = getPodTemplate(object)
  if (pods) return pods.spec
  throw new Failure(`the object is not a pod or does not have a pod template: *${object.apiVersion}.${object.kind}`)
}

export const setImageCommand: Command = {
  name: 'set image',
  summary: 'Change the image of a container, which starts a rollout',
  usage: 'TYPE/NAME CONTAINER=IMAGE...',
  examples: ['deployment/orders orders=orders:v2', "deployment/orders '*=orders:v2'"],
  flags: [...FILES, SELECTOR, ALL],
  run(session, args) {
    const { names, pairs } = splitPairs(args.words, 'image')
    if (pairs.length === 0) throw new Failure('at least one image update is required')
    const invalid = pairs.filter((pair) => !splitAt(pair, '=')[1])
    if (invalid.length > 0) throw new Failure(`invalid image format: ${invalid.join(', ')}`)
    session.each(chosenItems(session, args, names), (item) => {
      const changed = editObject(session.cluster, requireStoredObject(item), (copy) => {
        const { initContainers = [], containers } = podSpecOf(copy)
        for (const [name, image] of pairs.map((pair) => splitAt(pair, '='))) {
          const named = [...initContainers, ...containers].filter((one) => name === '*' || one.name === name)
          if (named.length === 0) session.failures.push(new Failure(`unable to find container named ${quoted(name)}`))
          for (const container of named) container.image = image!
        }
      })
      if (changed) session.print(`${fullName(item)} image updated`)
    })
  },
}

export const setEnvCommand: Command = {
  name: 'set env',
  summary: 'Set or remove environment variables, which starts a rollout',
  usage: 'TYPE/NAME KEY=VALUE... KEY-...',
  examples: ['deployment/orders LOG_LEVEL=debug', 'deployment/orders LOG_LEVEL-'],
  flags: [...FILES, SELECTOR, ALL],
  run(session, args) {
    const { names, pairs } = splitPairs(args.words, 'environment')
    if (pairs.length === 0) throw new Failure('at least one environment variable must be provided')
    session.each(chosenItems(session, args, names), (item) => {
      const changed = editObject(session.cluster, requireStoredObject(item), (copy) => {
        const { initContainers = [], containers } = podSpecOf(copy)
        for (const container of [...initContainers, ...containers])
          for (const pair of pairs) setVariable(container, pair)
      })
      if (changed) session.print(`${fullName(item)} env updated`)
    })
  },
}

function setVariable(container: Container, pair: string): void {
  const [name, value] = splitAt(pair, '=')
  const env = container.env ?? []
  const at = env.findIndex((one) => one.name === name)
  if (value === undefined) container.env = env.filter((one) => `${one.name}-` !== name)
  else container.env = env.toSpliced(at < 0 ? env.length : at, 1, value === '' ? { name } : { name, value })
  if (container.env.length === 0) delete container.env
}
