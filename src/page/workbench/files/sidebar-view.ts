import type { LessonStores, UiState } from '../../lab/index.ts'
import type { Settings } from '../../shared/stores/settings.ts'
import type { SidebarView } from '../../lab/stores/ui.ts'

/** Until the learner has chosen, a project with more files than this shows the file tree. */
const HANDFUL = 5

interface Facts extends Pick<UiState, 'sidebar' | 'isCodeCovered' | 'beside'>, Pick<Settings, 'fileTree'> {
  isLarge: boolean
  isPhone: boolean
  isTablet: boolean
}

/** What the sidebar shows; null if it is closed. On a phone it covers the code, so it opens only on request. */
export function sidebarView(facts: Facts): SidebarView | null {
  const { sidebar, isCodeCovered, beside, fileTree, isLarge, isPhone, isTablet } = facts
  if (isPhone) return isCodeCovered ? sidebar : null
  if (sidebar === 'search') return sidebar
  // Two editors need the room, and so do 80 columns on a tablet.
  return (fileTree === 'auto' ? isLarge && beside === '' && !isTablet : fileTree === 'shown') ? 'files' : null
}

/** Only the files that a project began with count, for adding one must not open the tree. A milestone will grow. */
export const isLargeProject = ({ lesson, workspace }: LessonStores): boolean =>
  lesson.milestone !== undefined || Object.keys(workspace.getState().start).length > HANDFUL
