import { FILES, SELECTOR, type Command } from '../command.ts'
import { describeObject } from '../describe/index.ts'
import { Failure } from '../failure.ts'
import { itemNamed, listItems, NAMESPACE, getResource } from '../resources.ts'
import { findItems, parseTargets } from '../targets.ts'

export const describeCommand: Command = {
  name: 'describe',
  summary: 'Show the details of objects, with their events',
  usage: 'TYPE [NAME_OR_ITS_START...] | TYPE/NAME... | -f FILE',
  examples: ['deployment orders', 'pod orders', 'pods -l app=orders'],
  flags: [SELECTOR, ...FILES],
  run(session, args) {
    const c = session.cluster
    if (args.words.length === 0 && args.all('filename').length === 0)
      throw new Failure(
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
      )
    const targets = parseTargets(session, args).flatMap(({ kind, name }) => {
      if (name === undefined || args.words.length !== 2 || itemNamed(c, kind, name)) return [{ kind, name }]
      const names = listItems(c, kind).map(({ metadata }) => metadata.name)
      const longer = names.filter((one) => one.startsWith(name))
      return (longer.length > 0 ? longer : [name]).map((one) => ({ kind, name: one }))
    })
    const texts = findItems(session, args, targets).map((item) => {
      if (item.kind !== 'Endpoints' && item.kind !== 'Event') return describeObject(c, item)
      const { plural } = getResource(item.kind)
      throw new Failure(`a lab's kubectl cannot describe ${plural}. Use "kubectl get ${plural} -o yaml".`)
    })
    session.stdout += texts.join('\n\n')
    if (texts.length === 0 && session.failures.length === 0)
      session.warn(`No resources found in ${NAMESPACE} namespace.`)
  },
}
