import type { PodTemplate, StatefulSet } from '../../contract/kubernetes.ts'

/** A StatefulSet's template as one of its pods gets it: with a claim of the pod's own for each `volumeClaimTemplates`. */
export function buildStatefulPodTemplate(
  { spec: { template, volumeClaimTemplates = [] } }: StatefulSet,
  pod: string,
): PodTemplate {
  const claims = volumeClaimTemplates.map(({ metadata: { name = '' } = {} }) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${pod}` },
  }))
  const others = (template.spec.volumes ?? []).filter(({ name }) => !claims.some((claim) => claim.name === name))
  return claims.length === 0 ? template : { ...template, spec: { ...template.spec, volumes: [...claims, ...others] } }
}
