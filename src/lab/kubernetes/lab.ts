import { CLUSTER_FILE } from '../../contract/cluster-files.ts'
import type { KubeObject } from '../../contract/kubernetes.ts'
import type { Lab, LabCluster, LabService } from '../../contract/lab.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { createProblems, type Problems } from '../problems.ts'
import { describeModels, readServices, type LabReading } from '../read-services.ts'
import { findInitialManifests } from './initial-manifests.ts'
import { ingressController } from './ingress-service.ts'
import { readManifests, type ReadObject } from './manifests.ts'
import { noteNginxPods } from './nginx-config-maps.ts'
import { isSelected } from './pods.ts'
import { readWorkloadImages, readCronJobService, readWorkloadService } from './workloads.ts'

/** Reads as much of a project with a cluster as its problems allow. */
export function readCluster(files: LabFiles): LabReading {
  const problems = createProblems(CLUSTER_FILE)
  const { manifests, compose, ...settings } = findInitialManifests(files, problems)
  const read = readManifests(files, manifests)
  problems.list.push(...read.problems)
  const objects = withoutRepeated(read.objects, problems)
  const images = readWorkloadImages(files, objects, problems)
  const all = objects.map(({ object }) => object)
  const workloads = objects.flatMap((one) => {
    if (one.object.kind !== 'CronJob') return readWorkloadService(files, images, one, all, problems) ?? []
    const service = readCronJobService(files, images, one, all, problems)
    // Its pods count as those of a workload with the same name.
    return service && !all.some(({ kind, metadata }) => RUNS.includes(kind) && metadata.name === service.name)
      ? service
      : []
  })
  const beside = compose === undefined ? null : readServices(files, compose)
  problems.list.push(...(beside?.problems ?? []))
  const names = [
    ...workloads.map(({ name }) => name),
    ...all.flatMap((one) => (one.kind === 'Service' ? [one.metadata.name] : [])),
  ]
  const services = [...withoutReplaced(beside?.lab?.services ?? [], names), ...workloads]
  if (services.length === 0 && problems.list.length === 0 && !hasLabFile(files, CLUSTER_FILE))
    problems
      .within(manifests[0] ?? 'k8s')
      .add(
        { line: 1 },
        '',
        'the manifests have nothing that a lab can run',
        [...read.notes, 'Add a Deployment with an image of your own Python code.'].join('. '),
      )
  noteNginxPods(files, objects, workloads, problems)
  services.push(...ingressController(objects, services, problems.notes))
  const notes = [
    ...new Set([...(beside?.lab?.notes ?? []), ...read.notes, ...namespaceNote(objects), ...problems.notes]),
  ]
  const lab: Lab = {
    name: 'lab',
    ...beside?.lab,
    services,
    ...(notes.length > 0 && { notes }),
    cluster: { manifests, images, addresses: serviceAddresses(all, workloads), ...settings },
  }
  if (!beside) describeModels(lab, files)
  return {
    lab,
    problems: problems.list.sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line),
    builds: problems.builds,
    fatalNotes: problems.fatalNotes,
  }
}

function serviceAddresses(
  all: readonly KubeObject[],
  workloads: readonly LabService[],
): NonNullable<LabCluster['addresses']> {
  return all.flatMap((service) => {
    if (service.kind !== 'Service') return []
    const selected = all.find((one) => isSelected(one, service))
    const behind = workloads.find(({ name }) => name === selected?.metadata.name)
    // The name of a headless Service resolves to the pods themselves, so nothing translates the port.
    const ports = service.spec.clusterIP === 'None' ? (behind?.ports ?? []) : service.spec.ports.map(({ port }) => port)
    return [{ name: service.metadata.name, ports, ...(behind?.broker && { broker: behind.broker }) }]
  })
}

const RUNS = ['Deployment', 'StatefulSet', 'ReplicaSet', 'Job', 'Pod']

/** A second, different version of an object would replace the first unnoticed. */
function withoutRepeated(objects: readonly ReadObject[], problems: Problems): ReadObject[] {
  const firsts = new Map<string, ReadObject>()
  for (const read of objects) {
    const { kind, metadata } = read.object
    // Whatever runs becomes a service of the lab, under its name.
    const id = `${RUNS.includes(kind) ? '' : kind}/${metadata.name}`
    const first = firsts.get(id)
    if (!first) firsts.set(id, read)
    else if (JSON.stringify(first.object) === JSON.stringify(read.object)) continue
    else if (kind === 'Ingress')
      problems.notes.add(
        `${read.file}:${read.line}: this Ingress replaces that of ${first.file}:${first.line}. To have both, rename one`,
      )
    else
      problems
        .within(read.file)
        .add(
          { line: read.lineOf('metadata.name') },
          'metadata.name',
          `${first.file}:${first.line} already has a ${first.object.kind} \`${metadata.name}\``,
          `Rename or remove one of them, or list only the manifests to start with in a file ${CLUSTER_FILE}, one on each line.`,
        )
  }
  return [...firsts.values()]
}

/** The Compose services that run beside the cluster: those whose names it does not use. */
const withoutReplaced = (services: readonly LabService[], names: readonly string[]): LabService[] =>
  services
    .filter(({ name }) => !names.includes(name))
    .map((one) => ({ ...one, dependsOn: one.dependsOn.filter(({ service }) => !names.includes(service)) }))

function namespaceNote(objects: readonly ReadObject[]): string[] {
  const read = objects.find(({ object }) => object.metadata.namespace !== 'default')
  if (!read) return []
  const place = `${read.file}:${read.lineOf('metadata.namespace')}`
  return [`${place}: a lab has one namespace, so all objects see each other, and kubectl needs no -n`]
}
