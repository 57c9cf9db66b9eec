import type { LessonStores, Settings, UiState } from '../../stores/index.ts'
import type { SidebarView } from '../../stores/ui.ts'

/** Until the learner has chosen, a project with more files than this shows the file tree. */
const HANDFUL = 5

interface Facts extends Pick<UiState, 'sidebar' | 'isCodeCovered'>, Pick<Settings, 'fileTree'> {
  /** How many files the project began with. Adding one must not open the tree. */
  count: number
  isPhone: boolean
}

/** What the sidebar shows; null if it is closed. On a phone it covers the code, so it opens only on request. */
export function sidebarView({ sidebar, isCodeCovered, fileTree, count, isPhone }: Facts): SidebarView | null {
  if (isPhone) return isCodeCovered ? sidebar : null
  if (sidebar === 'search') return sidebar
  return (fileTree === 'auto' ? count > HANDFUL : fileTree === 'shown') ? 'files' : null
}

export const countFiles = ({ workspace }: LessonStores): number => Object.keys(workspace.getState().start).length
