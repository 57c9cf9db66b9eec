import type { LessonStores, ServiceFailure } from '../../../lab/index.ts'
import { reportNotLoaded } from '../../../design/index.ts'

/** Opens the line at which a service has failed. [U18] The code that follows lines is not among a lesson's first scripts. */
export function showFailure(stores: LessonStores, seq: number, { path, line }: NonNullable<ServiceFailure['place']>) {
  const origin = { log: stores.run.getState().events, seq }
  import('../../../lab/stores/follow-line.ts').then(
    ({ openLine }) => openLine(stores, origin, { file: path, line }),
    reportNotLoaded,
  )
}
