import { Activity } from 'react'
import type { SidebarView } from '../../lab/stores/ui.ts'
import { FileSearch } from './FileSearch.tsx'
import { FileTree } from './FileTree.tsx'

/** The view that is not shown keeps its state: the expanded folders, or the query and its results. */
export default function SidebarViews({ view }: { view: SidebarView | null }) {
  return (
    <>
      <Activity mode={view === 'files' ? 'visible' : 'hidden'}>
        <FileTree />
      </Activity>
      <Activity mode={view === 'search' ? 'visible' : 'hidden'}>
        <FileSearch />
      </Activity>
    </>
  )
}
