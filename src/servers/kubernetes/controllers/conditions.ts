import type { Condition } from '../../../contract/kubernetes.ts'

export const findCondition = (status: { conditions?: Condition[] } | undefined, type: string): Condition | undefined =>
  status?.conditions?.find((condition) => condition.type === type)

export const isTrue = (status: { conditions?: Condition[] } | undefined, type: string): boolean =>
  findCondition(status, type)?.status === 'True'
