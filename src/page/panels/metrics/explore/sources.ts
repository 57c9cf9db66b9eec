import { listProcessNames, getServerSystem } from '../../../../contract/lab.ts'
import { useRun, presentServices, withPods } from '../../../lab/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { useKeyedMemo } from '../../../shared/use-keyed-memo.ts'

/** `id`: the process of a Prometheus, or '' for the network's view. */
export interface Source {
  id: string
  title: string
  experimental: boolean
}

const NETWORK: Source = { id: '', title: 'Requests on the network', experimental: false }

/** Where metrics can come from: each Prometheus of the lab, and the network. */
export function useSources({ source }: Moment): readonly Source[] {
  const lab = useRun((run) => withPods(run.lab, run.events))
  return useKeyedMemo(() => {
    const servers = presentServices(lab).filter((service) => getServerSystem(service) === 'prometheus')
    return [
      ...servers.flatMap((service) =>
        listProcessNames(service).map((id): Source => ({
          id,
          title: id,
          experimental: service.prometheus?.experimental ?? false,
        })),
      ),
      NETWORK,
    ]
  }, [lab, source.kind])
}

/** The one that was chosen, or else the first. */
export const resolveSourceId = (sources: readonly Source[], wanted: string | null): string =>
  (sources.find(({ id }) => id === wanted) ?? sources[0]!).id

export const isExperimental = (sources: readonly Source[], id: string): boolean =>
  sources.find((source) => source.id === id)?.experimental ?? false
