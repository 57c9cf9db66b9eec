import { shellQuote } from '../lib/shell-quote.ts'
import type { LabCluster } from './lab.ts'

/** What lessons, the terminal and sittings know about a kubectl command line. src/servers/kubernetes/kubectl runs it. */

const READING = ['get', 'describe', 'logs', 'events', 'top', 'wait', 'help', 'version', 'api-resources', 'kustomize']
export const KUBECTL_VERBS: readonly string[] = [
  ...READING,
  'annotate',
  'apply',
  'autoscale',
  'create',
  'delete',
  'label',
  'patch',
  'rollout',
  'scale',
  'set',
]

/** The arguments that are no options. The namespace is the only option whose value may come before the verb. */
const wordsOf = (args: readonly string[]): string[] =>
  args.filter((arg, i) => !arg.startsWith('-') && !['-n', '--namespace'].includes(args[i - 1] ?? ''))

export const getKubectlVerb = (args: readonly string[]): string => wordsOf(args)[0] ?? 'help'

/** Whether a command leaves the cluster as it is. */
export function isReadOnlyCommand(args: readonly string[]): boolean {
  const [verb = 'help', next = ''] = wordsOf(args)
  return (
    READING.includes(verb) ||
    (verb === 'rollout' && ['status', 'history'].includes(next)) ||
    args.some((arg) => /^(-h|--help|--dry-run(=client|=server)?)$/.test(arg))
  )
}

const FLAGS = { f: /^(?:-f=?|--filename(?:=|$))(.*)/, k: /^(?:-k=?|--kustomize(?:=|$))(.*)/ }

/** The files and folders that a command names with -f or with -k, as paths of the workspace; '' is its root. */
export function manifestArguments(args: readonly string[], flag: keyof typeof FLAGS = 'f'): string[] {
  if (getKubectlVerb(args) === 'logs') return []
  return args
    .flatMap((arg, i) => {
      const value = FLAGS[flag].exec(arg)?.[1]
      return (value === '' ? args[i + 1] : value) ?? []
    })
    .flatMap((value) => value.split(','))
    .map((place) => place.replace(/^\.(\/|$)/, '').replace(/\/+$/, ''))
}

/** The command as somebody would type it. */
export const kubectlLine = (args: readonly string[]): string => ['kubectl', ...args.map(shellQuote)].join(' ')

/** The folder of the kustomization that takes a file to the cluster, if one does. */
export const findKustomization = (path: string, cluster: LabCluster | undefined): string | undefined =>
  Object.entries(cluster?.kustomized ?? {}).find(([, sources]) => sources.includes(path))?.[0]

/** The arguments that apply these files. kubectl takes either one kustomization or any number of files. */
export function applyArguments(paths: readonly string[], cluster: LabCluster | undefined): string[] {
  const [folder] = paths.flatMap((path) => findKustomization(path, cluster) ?? [])
  return ['apply', ...(folder === undefined ? paths.flatMap((path) => ['-f', path]) : ['-k', folder])]
}
