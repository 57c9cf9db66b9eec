import { matchesLabelSelector } from '../../../../contract/kubernetes.ts'
import { apply } from '../../api-server.ts'
import { FILES, SELECTOR, type Command } from '../command.ts'
import { Failure } from '../failure.ts'
import { hasFileArguments, readFileArguments } from '../manifest-files.ts'
import { fullName } from '../resources.ts'
import { parseSelector } from '../selector.ts'

export const applyCommand: Command = {
  name: 'apply',
  summary: 'Create or update the objects in manifests',
  usage: '-f FILE_OR_FOLDER | -k FOLDER',
  examples: ['-f k8s/', '-f k8s/orders.yaml', '-k k8s/overlays/dev'],
  flags: [
    ...FILES,
    SELECTOR,
    {
      name: 'dry-run',
      type: 'switch',
      lacking: true,
      help: '"faultline doctor" checks manifests without applying them.',
    },
    { name: 'prune', type: 'switch', lacking: true, help: 'Remove objects with "kubectl delete".' },
  ],
  run(session, args) {
    if (!hasFileArguments(args)) throw new Failure('must specify one of -f and -k')
    if (args.words.length > 0)
      throw new Failure(`Unexpected args: [${args.words.join(' ')}]\nSee 'kubectl apply -h' for help and examples`)
    const selector = parseSelector(args.text('selector') ?? '')
    const { objects, notes } = readFileArguments(session, args)
    for (const note of notes) session.warn(`Warning: ${note}`)
    const chosen = objects.filter(({ object }) => matchesLabelSelector(selector, object.metadata.labels))
    if (chosen.length + notes.length + session.failures.length === 0) throw new Failure('no objects passed to apply')
    session.each(chosen, ({ object, given }) =>
      session.print(`${fullName(object)} ${apply(session.cluster, object, given)}`),
    )
  },
}
