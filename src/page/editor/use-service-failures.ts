import { useMemo } from 'react'
import { createProblemReader, serviceFailures, useDisplayedLog, useRun, useWorkspace, withPods } from '../lab/index.ts'
import type { ServiceFailure } from '../lab/index.ts'
import { useKeyedMemo } from '../shared/use-keyed-memo.ts'

/** Problems that stopped a service. They are dropped when it starts again. */
export function useServiceFailures(): readonly ServiceFailure[] {
  const lab = useRun(({ lab, events }) => withPods(lab, events))
  const files = useWorkspace((workspace) => workspace.files)
  const found = useFound()
  return useMemo(() => serviceFailures(found, files, lab), [found, files, lab])
}

export function useFound() {
  const reader = useMemo(createProblemReader, [])
  const events = useDisplayedLog((log) => log.events)
  const version = useDisplayedLog((log) => log.version)
  return useKeyedMemo(() => reader.read(events), [reader, events, version])
}
