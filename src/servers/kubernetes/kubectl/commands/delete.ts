import { remove } from '../../api-server.ts'
import { list } from '../../store.ts'
import { ALL, FILES, SELECTOR, timeoutFlag, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { NAMESPACE, requireStoredObject, typeName } from '../resources.ts'
import { chosenItems } from '../targets.ts'
import { computeDeadline, createGoal } from '../waits.ts'

export const deleteCommand: Command = {
  name: 'delete',
  summary: 'Delete objects, and wait until they are gone',
  usage: 'TYPE NAME... | TYPE/NAME... | TYPE -l SELECTOR | -f FILE',
  examples: ['pod orders-5d8f7c6b9-x2x4z', 'pods -l app=orders --wait=false', '-f k8s/migrate.yaml'],
  flags: [
    ...FILES,
    SELECTOR,
    { name: 'field-selector', type: 'text', help: 'Only objects with these fields, such as status.phase=Failed.' },
    ALL,
    { name: 'grace-period', type: 'integer', help: 'The seconds that a pod gets between SIGTERM and SIGKILL.' },
    { name: 'now', type: 'switch', help: 'The same as --grace-period=1.' },
    { name: 'force', type: 'switch', help: 'Removes a pod without a grace period.' },
    { name: 'ignore-not-found', type: 'switch', help: 'A missing object is no error.' },
    { name: 'wait', type: 'switch', help: 'With --wait=false, the command ends at once.' },
    timeoutFlag('How long to wait at most, such as 30s.'),
  ],
  run(session, args) {
    const c = session.cluster
    const given = args.integer('grace-period') ?? -1
    if (args.on('now') && given !== -1) throw new Failure('--now and --grace-period cannot be specified together')
    const force = args.on('force')
    if (force && given > 0) throw new Failure('--force and --grace-period greater than 0 cannot be specified together')
    const grace = force ? 0 : args.on('now') || given === 0 ? 1 : given < 0 ? undefined : given
    const objects = chosenItems(session, args).map(requireStoredObject)
    if (force)
      session.warn(
        'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
      )
    if (objects.length === 0 && session.failures.length === 0 && !args.on('ignore-not-found'))
      session.print('No resources found')
    session.each(objects, (object) => {
      const { kind, metadata } = object
      // Its owner may have come first, and taken it along.
      if (list(c, kind).includes(object)) remove(c, kind, metadata.name, grace)
      session.print(
        `${typeName(kind)} ${quoted(metadata.name)} ${force ? 'force ' : ''}deleted from ${NAMESPACE} namespace`,
      )
    })
    if (!args.on('wait', true)) return
    const goals = objects.map((object) => createGoal(object, { type: 'deletion', silent: true }))
    return { goals, deadline: computeDeadline(c, args.duration('timeout') || null) }
  },
}
