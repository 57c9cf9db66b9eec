import { PlaceButton } from '../../device/places/PlaceButton.tsx'
import { DeployButton } from '../../sittings/lazy-sitting.ts'
import type { WorkbenchParts } from '../../workbench/parts.ts'
import { Comparison, Debugger, PanelDeck, ServiceMap, TimeBar } from './lazy-panels.tsx'
import { Notices } from './notices/Notices.tsx'
import { SheetFoot, ProsePane } from './ProsePane.tsx'
import { lazyDialog, lazyPart } from '../../design/lazy.tsx'

const NameDialog = lazyDialog(async () => ({ default: (await import('./commands/overlays.ts')).NameDialog }))

export const PARTS: WorkbenchParts = {
  Text: ProsePane,
  SheetFoot,
  Notices,
  ServiceMap,
  PanelDeck,
  TimeBar,
  Debugger,
  FailureBar: lazyPart(() => import('../../lesson/checks/FailureBar.tsx')),
  Comparison,
  NameDialog,
  RuntimeButton: PlaceButton,
  DeployButton,
}
