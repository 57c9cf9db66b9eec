import type { Roster, RosterEntry } from '../../../../contract/school-teach.ts'
import { joinWithDots } from '../../staff/format-text.ts'

export interface RosterProps {
  roster: Roster
  onChange(): void
}

export const countRosterPlaces = ({ members, notJoined, claims, former }: Roster): number =>
  notJoined.length +
  claims.length +
  [...members, ...former].filter(({ entry }) => entry !== null && !entry.isFromPlatform).length

export const formatRosterIds = ({ studentNumber, email }: RosterEntry): string => joinWithDots(studentNumber, email)
