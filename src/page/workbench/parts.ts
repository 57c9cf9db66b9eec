import { createContext, useContext, type ComponentProps, type ComponentType } from 'react'
import type { Sheet } from '../lab/index.ts'
import type { EditorHandle } from '../editor/editor.ts'
import type { NameDialog } from './NameDialog.tsx'

/** What a page puts into the workbench, which knows no lesson, project or exam. */
export interface WorkbenchParts {
  /** The pane beside the code. */
  Text: ComponentType
  /** Below a phone's code or checks, where the text and its steps are out of view. */
  SheetFoot: ComponentType<{ sheet: Sheet }>
  Notices: ComponentType
  ServiceMap: ComponentType<{ snug?: boolean }>
  /** `onShowMap` is given while the panels have the map's room. */
  PanelDeck: ComponentType<{ onShowMap?: (() => void) | undefined }>
  TimeBar: ComponentType
  /** Takes the place of the editor while it is open. */
  Debugger: ComponentType
  /** The last failure, below the editor, in which it also marks the place. */
  FailureBar: ComponentType<{ editor: EditorHandle | null; isShown: boolean }>
  /** A solution or a change, below the editor. */
  Comparison: ComponentType
  /** It loads with the page's other dialogs. */
  NameDialog: ComponentType<ComponentProps<typeof NameDialog>>
  /** Chooses where the lab runs. A phone has no room for it in the header. */
  RuntimeButton: ComponentType
  /** Takes the place of Run in a sitting. */
  DeployButton: ComponentType<{ className?: string }>
}

export const PartsContext = createContext<WorkbenchParts | null>(null)

export const useParts = (): WorkbenchParts => useContext(PartsContext)!
