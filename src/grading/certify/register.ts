import * as z from 'zod'
import { readToken, type Badge, type TrustedIssuer } from '../../course/certify/check-badge.ts'

/** The register lists every badge that an issuer has signed. It is private: it has names and email addresses. */
const entrySchema = z.looseObject({
  id: z.string(),
  /** The badge's place in the status list; -1 if the badge is lost. */
  index: z.int(),
  /** As in results.json. */
  learner: z.string(),
  person: z.object({ id: z.string().optional(), email: z.string().optional() }).optional(),
  /** The submissions that the badge was signed for. They identify a learner whose name in the results has changed. */
  places: z.array(z.string()).optional(),
  achievement: z.string(),
  date: z.string(),
  /** '' for a revoked badge that was lost with an earlier register. */
  token: z.string().refine((token) => token === '' || readToken(token) !== null),
  /** The reason, which is public. */
  revoked: z.string().optional(),
  /** The ids of revoked badges that the issuer chose to replace with this one. */
  replaces: z.array(z.string()).optional(),
})
export const registerSchema = z.array(entrySchema)
export type RegisterEntry = z.infer<typeof entrySchema>

export const readRegisteredBadge = ({ token }: RegisterEntry): Badge => readToken(token)!.badge

/** The entries whose badge is known. */
export const withBadges = (register: readonly RegisterEntry[]): RegisterEntry[] =>
  register.filter(({ token }) => token !== '')

export const hasRevokedKey = ({ token }: RegisterEntry, { keys }: TrustedIssuer): boolean =>
  keys.some(({ kid, revoked }) => revoked !== undefined && kid === readToken(token)?.kid)

/** The part of an achievement's id that names a part, an exam or the whole course. Badge files are named after it. */
export const shortId = (achievement: string): string => achievement.split('/').at(-1)!
