import type { Generated } from 'kysely'
import type { PublicKey } from '../../course/certify/check-badge.ts'
import type { Json } from '../database/json.ts'

export interface BadgeTables {
  /** The signing key for each address that the school has had. */
  issuers: { url: string; jwk: Json<PublicKey>; locked: string; created_at: Date }
  /** Every badge that was ever signed. It names nobody and outlives accounts, so that a revoked badge stays revoked. */
  badge_statuses: { id: string; status_index: number; revoked: string | null }
  badges: {
    id: string
    class_id: string
    user_id: string
    /** The last step of the achievement's id. */
    achievement: string
    title: string
    /** The ids that its lessons had when it was issued. For a badge of release 1.1, all that its holder had done. */
    lessons: Json<string[]>
    issued_at: Date
    /** Both are null once the holder has withdrawn it. `path`: where the verifier's page looks for it. */
    token: string | null
    path: string | null
    is_replaceable: Generated<boolean>
  }
}
