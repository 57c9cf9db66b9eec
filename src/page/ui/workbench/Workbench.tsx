import { useIsPhone } from '../common/use-media-query.ts'
import { PartsContext, type WorkbenchParts } from './parts.ts'
import { PhoneLayout } from './PhoneLayout.tsx'
import { WideLayout } from './WideLayout.tsx'

/** Text, code and lab, in the layout that fits the screen. */
export function Workbench({ parts }: { parts: WorkbenchParts }) {
  return <PartsContext value={parts}>{useIsPhone() ? <PhoneLayout /> : <WideLayout />}</PartsContext>
}
