import type { FolderPorts, FolderApp } from '../folder/stores/ports.ts'
import type { ProjectStorage, Projects, ProjectStores } from './types.ts'
import type { Scaffold } from '../../../contract/scaffold.ts'
import type { ImportProject } from '../import/stores/import.ts'
import type { RunLink } from '../../shared/stores/contract.ts'

export interface PlaygroundPorts extends FolderPorts {
  /** Replaces ports for a folder, which may use the site's packs. */
  ofProjects?: Pick<FolderPorts, 'readLab' | 'packages'>
  /** Where the playground keeps its projects. Loaded when first used. */
  projects(): Promise<ProjectStorage>
  /** Writes the files of templates and of "Add". Loaded when first used. */
  scaffold?(): Promise<Scaffold>
  /** Reads a project from a zip, a folder or GitHub. Loaded when first used. */
  importProject?: ImportProject
}

export interface PlaygroundApp extends FolderApp {
  /** The playground's projects. Loaded when first used. */
  projects(): Promise<Projects>
  openProject(id: string): Promise<ProjectStores>
  /** Writes the files of templates and of "Add". Loaded when first used. */
  scaffold(): Promise<Scaffold>
  importProject: PlaygroundPorts['importProject']
  /** Opens somebody's folder or project from a link. `waits`: its lab does not start until the reader starts it. */
  openSharedFolder(link: RunLink, how?: { waits: boolean }): Promise<ProjectStores>
  /** Reads the part of a link after /run/. Rejects with an error that has a `help`. */
  readLink(text: string): Promise<RunLink>
}
