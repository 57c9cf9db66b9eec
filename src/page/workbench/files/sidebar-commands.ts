import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { LessonStores } from '../../lab/index.ts'
import type { Command } from '../../shared/command.ts'
import { bufferTyping } from '../../shared/early-input.ts'
import { PHONE_MEDIA_QUERY, TABLET_MEDIA_QUERY } from '../../shared/phone.ts'
import { PANE_ATTRIBUTE } from '../panes.ts'
import { isLargeProject, sidebarView } from './sidebar-view.ts'

export function sidebarCommands({ settings }: AppStores, stores: LessonStores): Command[] {
  const ui = stores.ui.getState()
  const toggleTree = () => {
    const isPhone = window.matchMedia(PHONE_MEDIA_QUERY).matches
    const isTablet = window.matchMedia(TABLET_MEDIA_QUERY).matches
    const view = sidebarView({ ...ui, ...settings.getState(), isLarge: isLargeProject(stores), isPhone, isTablet })
    // While the code is out of view, the key brings it back with its tree.
    const isShown = view === 'files' && document.querySelector(`[${PANE_ATTRIBUTE}=code]`)?.checkVisibility() === true
    if (!isPhone) settings.getState().setFileTree(isShown ? 'hidden' : 'shown')
    if (isShown) ui.closeSidebar()
    else ui.showSidebar('files')
  }
  const search = () => {
    bufferTyping('search')
    ui.showSidebar('search')
  }
  return [
    { id: 'file-tree', title: 'Show or hide the file tree', group: 'Files', keys: 'Ctrl+B', run: toggleTree },
    { id: 'search-files', title: 'Search in all files', group: 'Files', keys: 'Ctrl+Shift+F', run: search },
  ]
}
