import { isDefenceId, toDefendedId } from '../../../../contract/school-defences.ts'

/** In all of these, `id` is the one that a defence has among the grades. */

export const defencePath = (classId: string, id: string): string =>
  `/api/classes/${classId}/defences/${toDefendedId(id)}`

export const sittingPath = (classId: string, sitting: string): string =>
  `/api/classes/${classId}/defence-sittings/${sitting}`

/** The candidate's page. With a slash and a sitting after it, that sitting's marks. */
export const defenceAddress = (classId: string, id: string): string => `/school/defence/${classId}/${toDefendedId(id)}`

/** Where a learner earns a grade: in a lesson, or in its defence. */
export const workAddress = (classId: string, id: string): string =>
  isDefenceId(id) ? defenceAddress(classId, id) : `/lesson/${id}`
