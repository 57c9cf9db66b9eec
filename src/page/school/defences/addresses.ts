import { isDefenceId, toDefenceAddress, toDefendedId } from '../../../contract/school-defences.ts'

/** In all of these, `id` is the one that a defence has among the grades. */

export const defencePath = (classId: string, id: string): string =>
  `/api/classes/${classId}/defences/${toDefendedId(id)}`

export const sittingPath = (classId: string, sitting: string): string =>
  `/api/classes/${classId}/defence-sittings/${sitting}`

/** Where a learner earns a grade: in a lesson, or in its defence. */
export const workAddress = (classId: string, id: string): string =>
  isDefenceId(id) ? toDefenceAddress(classId, id) : `/lesson/${id}`
