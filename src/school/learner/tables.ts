import type { WorkKind } from '../../contract/school-learner.ts'
import type { Json } from '../database/json.ts'

export interface SavedWorkTable {
  user_id: string
  kind: WorkKind
  lesson: string
  revision: number
  /** The size of `value`, so that an account's total is known without reading its values. */
  bytes: number
  value: Json<unknown>
}
