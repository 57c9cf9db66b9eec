import type { KubeObject } from '../../contract/kubernetes.ts'
import { hasProgram, type LabService } from '../../contract/lab.ts'
import { getPodTemplate } from '../kubernetes/pods.ts'

/** Manifests for what a lab provides by itself, and a real cluster does not. */

/** The name under which a Compose service's folder is built. */
export const builtName = ({ name }: LabService): string => `${name.toLowerCase()}:local`

/** Kubernetes would expand $(NAME), and read $$ as $. */
const escaped = (text: string): string => text.replaceAll(/\$(?=[$(])/g, '$$$$')

/** A Compose service as a Deployment. Its Service is headless, so that its name leads to all its ports, as in Compose. */
export function serviceToKubeObjects(service: LabService): object[] {
  const { command, environment, replicas, cwd } = service
  const name = service.name.toLowerCase().replaceAll(/[_.]/g, '-')
  const labels = { 'faultline/service': name }
  const isBuilt = hasProgram(service)
  const container = {
    name,
    image: isBuilt ? builtName(service) : service.image,
    ...(command.length > 0 && { [isBuilt ? 'command' : 'args']: command.map(escaped) }),
    ...(cwd && { workingDir: cwd }),
    env: Object.entries(environment).map(([key, value]) => ({ name: key, value: escaped(value) })),
  }
  // Variables such as KAFKA_PORT would be taken for settings.
  const template = { metadata: { labels }, spec: { enableServiceLinks: false, containers: [container] } }
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { clusterIP: 'None', selector: labels } },
  ]
}

/** The claims that pods use. In a lab they exist without a manifest. */
export function buildVolumeClaims(objects: readonly KubeObject[]): object[] {
  const volumes = objects.flatMap((object) => getPodTemplate(object)?.spec.volumes ?? [])
  const names = new Set(volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []))
  return [...names].map((name) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }))
}
