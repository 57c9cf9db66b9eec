import { isManifest } from '../../../../contract/cluster-files.ts'
import {
  findKustomization,
  manifestArguments,
  isReadOnlyCommand,
  getKubectlVerb,
} from '../../../../contract/kubectl.ts'
import { contextFolder, editsForCluster } from '../../../../lab/reload/affected-services.ts'
import { selectServiceFiles, type LabEvent, type RunRequest } from '../../../shared/stores/contract.ts'
import { applyEdits, computeFileEdits, type ProjectFiles } from '../../../shared/stores/files.ts'
import { withPods } from './with-pods.ts'

/** [KU11] The edits that have not reached a running cluster. */
export interface UnappliedEdits {
  /** Manifests that differ from what was last applied, or from what they were at the start. */
  manifests: string[]
  /** Deployments whose newest pod was started before the latest edit of its image's folder. */
  deployments: string[]
}

/** Follows a run's log, to tell which versions of the files its cluster has taken. */
export class ClusterFiles {
  readonly #began: Pick<RunRequest, 'files' | 'lab'>
  readonly #events: readonly LabEvent[]
  #read = 0
  /** The files that the lab has received. */
  #known: ProjectFiles
  #applied: ProjectFiles
  /** What each `kubectl apply` that has not ended is applying, by its id. */
  readonly #applying = new Map<string, ProjectFiles>()
  /** The pods of Deployments, the oldest first. `files` is null until the container has started. */
  readonly #pods = new Map<string, { deployment: string; files: ProjectFiles | null }>()

  constructor(began: Pick<RunRequest, 'files' | 'lab'>, events: readonly LabEvent[]) {
    this.#began = began
    this.#events = events
    this.#known = this.#applied = began.files
  }

  unapplied(files: ProjectFiles): UnappliedEdits {
    while (this.#read < this.#events.length) this.#take(this.#events[this.#read++]!)
    const { lab } = this.#began
    const { services } = withPods(lab, this.#events)!
    const newest = new Map([...this.#pods].map(([name, pod]) => [pod.deployment, { name, ...pod }]))
    const isOutdated = (name: string, own: ProjectFiles): boolean => {
      const service = services.find((one) => one.name === name)
      if (service === undefined || service.broker !== undefined) return false
      const folder = contextFolder(service)
      // A project's tests are in its workspace, but never reach its lab.
      return Object.keys(editsForCluster(lab, selectServiceFiles(own), selectServiceFiles(files))).some(
        (path) => (folder === '' || path.startsWith(`${folder}/`)) && !isManifest(path, files[path] ?? own[path]),
      )
    }
    return {
      manifests: Object.keys(computeFileEdits(this.#applied, files)).filter(
        (path) => isManifest(path, files[path]) || findKustomization(path, lab.cluster),
      ),
      deployments: [...newest.values()]
        .filter((pod) => isOutdated(pod.name, pod.files ?? this.#known))
        .map(({ deployment }) => deployment),
    }
  }

  #take(event: LabEvent): void {
    if (event.kind === 'command') {
      const { command } = event
      if ('files' in command && command.files) this.#known = applyEdits(this.#known, command.files)
      if (command.type === 'kubectl' && getKubectlVerb(command.args) === 'apply' && !isReadOnlyCommand(command.args))
        this.#applying.set(command.id, named(command.args, this.#known, this.#began.lab))
    } else if (event.kind === 'kubectl' && event.code !== undefined) {
      if (event.code === 0) this.#applied = { ...this.#applied, ...this.#applying.get(event.id) }
      this.#applying.delete(event.id)
    } else if (event.kind === 'cluster.pod' && event.revision > 0) {
      if (event.status === 'Terminating' || event.status === 'Deleted') this.#pods.delete(event.process)
      else if (event.status === 'Pending' || event.status === 'ContainerCreating' || event.status.startsWith('Init:'))
        this.#pods.set(event.process, { deployment: event.workload, files: null })
    } else if (event.kind === 'process.start') {
      const pod = this.#pods.get(event.process)
      if (pod) pod.files = this.#known
    }
  }
}

/** The files that the -f or -k of a command names. A folder stands for the files directly in it, unless there is -R. */
function named(args: readonly string[], files: ProjectFiles, { cluster }: RunRequest['lab']): ProjectFiles {
  const isRecursive = args.includes('-R') || args.includes('--recursive')
  const isIn = (path: string, place: string): boolean => {
    const folder = place === '' ? '' : `${place}/`
    return path === place || (path.startsWith(folder) && (isRecursive || !path.includes('/', folder.length)))
  }
  const kustomized = manifestArguments(args, 'k').flatMap(
    (folder) => Object.entries(cluster?.kustomized ?? {}).find(([one]) => one === (folder || '.'))?.[1] ?? folder,
  )
  const places = [...manifestArguments(args), ...kustomized]
  return Object.fromEntries(Object.entries(files).filter(([path]) => places.some((place) => isIn(path, place))))
}
