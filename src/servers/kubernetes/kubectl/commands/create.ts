import { toFileBytes } from '../../../../contract/files.ts'
import type { KubeObject } from '../../../../contract/kubernetes.ts'
import { resolvePath } from '../../../../lab/paths.ts'
import { toBase64 } from '../../../../lib/base64.ts'
import { create } from '../../api-server.ts'
import { createJobFrom } from '../../controllers/cron-job.ts'
import { get } from '../../store.ts'
import { splitAt, type Arguments, type Flag } from '../arguments.ts'
import { FILES, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { decodeObject, hasFileArguments, readFileArguments } from '../manifest-files.ts'
import { fullName } from '../resources.ts'
import type { Session } from '../session.ts'
import { chosenItems } from '../targets.ts'

function created(session: Session, object: KubeObject, word = 'created'): void {
  session.print(`${fullName(create(session.cluster, object))} ${word}`)
}

function createData(session: Session, kind: 'ConfigMap' | 'Secret', name: string, data: object): void {
  const object = decodeObject(session, { apiVersion: 'v1', kind, metadata: { name }, data })
  const failed = kind === 'Secret' ? 'failed to create secret secrets' : 'failed to create configmap: configmaps'
  if (get(session.cluster, kind, name)) throw new Failure(`${failed} ${quoted(name)} already exists`)
  created(session, object)
}

const SOURCES: Flag[] = [
  { name: 'from-literal', type: 'text', help: 'KEY=VALUE. May be repeated.' },
  { name: 'from-file', type: 'text', help: '[KEY=]FILE, a file of the project. May be repeated.' },
  {
    name: 'dry-run',
    type: 'switch',
    lacking: true,
    help: 'To change an object, edit its manifest or use "kubectl patch".',
  },
]

function nameIn({ words }: Arguments): string {
  if (words.length !== 1) throw new Failure(`exactly one NAME is required, got ${words.length}`)
  return words[0]!
}

function dataIn({ cluster: { host } }: Session, args: Arguments, encode: (bytes: Uint8Array) => string): object {
  const literals = args.all('from-literal').map((source): [string, string] => {
    const [key, value] = splitAt(source, '=')
    if (key === '' || value === undefined) throw new Failure(`invalid literal source ${source}, expected key=value`)
    return [key, encode(toFileBytes(value))]
  })
  const files = args.all('from-file').map((source): [string, string] => {
    const [key, file = key] = splitAt(source, '=')
    const path = resolvePath('', file)
    if (path === null || !Object.hasOwn(host.files, path))
      throw new Failure(`error reading ${file}: the project has no such file`)
    return [key.split('/').at(-1)!, encode(toFileBytes(host.files[path]!))]
  })
  const entries = [...literals, ...files]
  const twice = entries.find(([key], at) => entries.findIndex(([other]) => other === key) < at)
  if (twice) throw new Failure(`cannot add key ${quoted(twice[0])}, another key by that name already exists`)
  return Object.fromEntries(entries)
}

/** The longer names come first, because the first command that matches is taken. */
export const createCommands: Command[] = [
  {
    name: 'create configmap',
    summary: 'Create a ConfigMap from values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=FILE]',
    examples: ['orders --from-literal=LOG_LEVEL=debug'],
    flags: SOURCES,
    run(session, args) {
      const data = dataIn(session, args, (bytes) => new TextDecoder().decode(bytes))
      createData(session, 'ConfigMap', nameIn(args), data)
    },
  },
  {
    name: 'create secret generic',
    summary: 'Create a Secret from values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=FILE]',
    examples: ['database --from-literal=password=hunter2'],
    flags: SOURCES,
    run(session, args) {
      const data = dataIn(session, args, toBase64)
      createData(session, 'Secret', nameIn(args), data)
    },
  },
  {
    name: 'create job',
    summary: "Run a CronJob's Job now",
    usage: 'NAME --from=cronjob/NAME',
    examples: ['sweep-now --from=cronjob/sweep'],
    flags: [
      { name: 'from', type: 'text', help: 'The CronJob, as cronjob/NAME.' },
      { name: 'image', type: 'text', lacking: true, help: 'Write a manifest, and run "kubectl apply -f FILE".' },
    ],
    run(session, args) {
      const [name, from] = [nameIn(args), args.text('from')]
      if (!from) throw new Failure('either --image or --from must be specified')
      session.each(chosenItems(session, args, [from]), (item) => {
        if (item.kind !== 'CronJob') throw new Failure(`unknown object type *v1.${item.kind}`)
        if (get(session.cluster, 'Job', name))
          throw new Failure(`failed to create job: jobs.batch ${quoted(name)} already exists`)
        const job = createJobFrom(session.cluster, item, name, { 'cronjob.kubernetes.io/instantiate': 'manual' })
        session.print(`${fullName(job)} created`)
      })
    },
  },
  {
    name: 'create',
    summary: 'Create the objects in manifests, unless they exist',
    usage: '-f FILE_OR_FOLDER',
    examples: ['-f k8s/jobs/migrate.yaml'],
    flags: FILES,
    refuses: (word) => `a lab's kubectl has no "create ${word}". Write a manifest, and run "kubectl apply -f FILE".`,
    run(session, args) {
      if (!hasFileArguments(args)) throw new Failure('must specify one of -f and -k')
      const { objects, notes } = readFileArguments(session, args)
      for (const note of notes) session.warn(`Warning: ${note}`)
      session.each(objects, ({ object, file }) =>
        session.about(`error when creating ${quoted(file)}`, () => created(session, object)),
      )
    },
  },
]

export const autoscaleCommand: Command = {
  name: 'autoscale',
  summary: 'Create a HorizontalPodAutoscaler for a Deployment',
  usage: 'deployment/NAME --max=COUNT [--min=COUNT] [--cpu=TARGET]',
  examples: ['deployment/orders --min=2 --max=5 --cpu=70%'],
  flags: [
    { name: 'min', type: 'integer', help: 'The fewest replicas: 1 by default.' },
    { name: 'max', type: 'integer', help: 'The most replicas.' },
    {
      name: 'cpu',
      type: 'text',
      help: "A pod's target: a share of its request, such as 70%, or an amount, such as 500m.",
    },
    { name: 'cpu-percent', type: 'integer', help: 'The older form of --cpu.' },
  ],
  run(session, args) {
    const maxReplicas = args.integer('max')
    if (maxReplicas === undefined) throw new Failure('required flag(s) "max" not set')
    const cpu = args.text('cpu') ?? `${args.integer('cpu-percent') ?? 80}%`
    const target = /^\d+%$/.test(cpu)
      ? { type: 'Utilization', averageUtilization: parseInt(cpu) }
      : { type: 'AverageValue', averageValue: cpu.replace(/^\d+$/, '$&m') }
    session.each(chosenItems(session, args), ({ apiVersion, kind, metadata: { name } }) => {
      const metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }]
      const spec = {
        scaleTargetRef: { apiVersion, kind, name },
        minReplicas: args.integer('min'),
        maxReplicas,
        metrics,
      }
      const scaler = { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name }, spec }
      created(session, decodeObject(session, scaler), 'autoscaled')
    })
  },
}
