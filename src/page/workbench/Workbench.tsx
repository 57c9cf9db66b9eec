import { useIsPhone, useIsTablet } from '../shared/use-media-query.ts'
import { PartsContext, type WorkbenchParts } from './parts.ts'
import { PhoneLayout } from './PhoneLayout.tsx'
import { TabletLayout } from './TabletLayout.tsx'
import { WideLayout } from './WideLayout.tsx'

/** Text, code and lab, in the layout that fits the screen. */
export function Workbench({ parts }: { parts: WorkbenchParts }) {
  const [isPhone, isTablet] = [useIsPhone(), useIsTablet()]
  return (
    <PartsContext value={parts}>
      {isPhone ? <PhoneLayout /> : isTablet ? <TabletLayout /> : <WideLayout />}
    </PartsContext>
  )
}
