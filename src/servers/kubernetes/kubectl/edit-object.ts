import type { KubeObject } from '../../../contract/kubernetes.ts'
import { update } from '../api-server.ts'
import type { Cluster } from '../state.ts'

/** Edits a copy of the object and sends it to the API server. Returns false if the edit has changed nothing. */
export function editObject<T extends KubeObject>(c: Cluster, object: T, edit: (copy: T) => void): boolean {
  const copy = structuredClone(object)
  edit(copy)
  return update(c, copy)
}
