import { editObject } from '../edit-object.ts'
import { ALL, FILES, SELECTOR, type Command } from '../command.ts'
import { Failure, serverFailure } from '../failure.ts'
import { fullName } from '../resources.ts'
import { chosenItems } from '../targets.ts'

export const scaleCommand: Command = {
  name: 'scale',
  summary: 'Set the number of replicas of a Deployment or a StatefulSet',
  usage: 'TYPE/NAME --replicas=COUNT',
  examples: ['deployment/orders --replicas=3'],
  flags: [
    { name: 'replicas', type: 'integer', help: 'The new number of replicas.' },
    { name: 'current-replicas', type: 'integer', help: 'Scales only if this is the present number.' },
    ...FILES,
    SELECTOR,
    ALL,
  ],
  run(session, args) {
    const replicas = args.integer('replicas')
    if (replicas === undefined) throw new Failure('required flag(s) "replicas" not set')
    if (replicas < 0)
      throw new Failure('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0')
    const expected = args.integer('current-replicas') ?? -1
    const items = chosenItems(session, args)
    if (items.length === 0) {
      const causes = session.failures
        .splice(0)
        .map(({ message }) => message.replace(/^Error from server \(\w+\): /, ''))
      throw new Failure(['no objects passed to scale', ...causes].join(' '))
    }
    session.each(items, (item) => {
      if (item.kind !== 'Deployment' && item.kind !== 'ReplicaSet' && item.kind !== 'StatefulSet')
        throw serverFailure('NotFound', 'the server could not find the requested resource')
      if (expected >= 0 && expected !== item.spec.replicas)
        throw new Failure(`Expected replicas to be ${expected}, was ${item.spec.replicas}`)
      editObject(session.cluster, item, ({ spec }) => (spec.replicas = replicas))
      session.print(`${fullName(item)} scaled`)
    })
  },
}
