import type { BasePorts } from '../../shared/stores/ports.ts'
import { readOpenIncident } from './kept-incident.ts'
import { keepPostMortem, readLog, readPostMortem } from './log.ts'
import type { PostMortem } from './schemas.ts'

/** What pages read of the learner's incidents without loading the lab. For `storeOf`. */
export const createRecords = (_app: unknown, { activity }: Pick<BasePorts, 'activity'>) => ({
  log: () => readLog(activity),
  open: () => readOpenIncident(activity),
  postMortem: (id: string) => readPostMortem(activity, id),
  /** Returns false if the words have to wait for room in the browser. */
  write: (postMortem: PostMortem) => keepPostMortem(activity, postMortem),
})
