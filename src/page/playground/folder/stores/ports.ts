import type { ServedFolder } from '../../../../contract/folder.ts'
import type { Folder, ProseSection, Lesson } from '../../../shared/stores/contract.ts'
import type { LessonPorts } from '../../../lesson/stores/ports.ts'
import type { BreaksPorts, BreaksStores } from '../../breaks/stores/state.ts'
import type { PackagePorts, PackageStores } from '../../packages/stores/packages.ts'
import type { FolderJournal } from '../../../shared/stores/storage/types.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'

/** The ways to open a folder on the learner's machine. */
export interface FolderPicker {
  /** The folder that a command serves with this page; null for any other page. */
  served: (() => Promise<ServedFolder>) | null
  /**
   * Lets the learner choose a folder; resolves to null if they cancel. The function is null if the browser lacks this.
   * Needs a click.
   */
  pick: (() => Promise<Folder | null>) | null
  /** The folder that was last open in this browser. */
  last(): Promise<LastFolder | null>
  /** A template's files, for a folder that holds no lab yet. */
  firstFiles(): Promise<Record<string, string>>
}

export interface LastFolder {
  name: string
  /** The browser grants access without asking again. */
  isAllowed: boolean
  /** Needs a click if `isAllowed` is false. Resolves to null if the learner refuses. */
  open(): Promise<Folder | null>
}

export interface FolderPorts extends LessonPorts, BreaksPorts, PackagePorts {
  folders: FolderPicker
  folderJournal: FolderJournal
  /** Renders a folder's README as safe HTML, in sections. Loaded when first used. */
  renderReadme(text: string): Promise<ProseSection[]>
  /** Returns the requests that a README's links send. Loaded when first used. */
  requestsInReadme?(text: string): Promise<Lesson['requests']>
}

export interface FolderApp extends AppStores {
  /** The ways to open a folder on the learner's machine. */
  folders: FolderPicker
  openFolder(folder: Folder): Promise<BreaksStores & PackageStores>
  /** Renders a README as safe HTML, in sections. */
  renderReadme(text: string): Promise<ProseSection[]>
}
