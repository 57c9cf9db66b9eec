import type { StoreApi } from 'zustand/vanilla'
import type { Files } from '../../shared/stores/contract.ts'
import type { DraftStorage } from '../../shared/stores/storage/types.ts'
import type { ShareOptions } from '../../lab/stores/share-options.ts'
import type { BreaksStores } from '../breaks/stores/state.ts'
import type { PackageStores } from '../packages/stores/packages.ts'

/** A project of the playground, as the list of projects shows it. */
export interface ProjectCard {
  id: string
  name: string
  /** In ms since 1970. */
  created: number
  changed: number
  /** The lesson that the project was copied from. The project keeps that lesson's outside world and saved requests. */
  lesson?: string | undefined
  /** Set if the files are the draft of a lesson, which the editor for lessons lists and opens. */
  kind?: 'lesson' | undefined
}

export interface Project extends ProjectCard {
  files: Files
}

export type NewProject = Pick<Project, 'name' | 'files' | 'lesson' | 'kind'>

/** Each call rejects if the browser blocks storage or has no room. */
export interface ProjectStorage {
  list(): Promise<ProjectCard[]>
  /** Returns the project with the files that it was created with; null if there is none with this id. */
  read(id: string): Promise<Project | null>
  /** Stores a project, and replaces any other with its id. */
  put(project: Project): Promise<void>
  rename(id: string, name: string): Promise<void>
  remove(id: string): Promise<void>
  /** The edits since each project was created, under `toDraftId`. */
  drafts: DraftStorage
}

/** The learner's projects in this browser. Each call rejects with a message for the learner. */
export interface Projects {
  /** The most recently changed project comes first. */
  list(): Promise<ProjectCard[]>
  /** Returns the project with its current files; null if there is none with this id. */
  read(id: string): Promise<Project | null>
  /** Resolves to the new project's id. If the name is taken, it gets a number. */
  create(project: NewProject): Promise<string>
  /** Stores a project under its own id and dates, as when a deletion is undone. */
  restore(project: Project): Promise<void>
  rename(id: string, name: string): Promise<void>
  remove(id: string): Promise<void>
}

/** The project that is open. */
export interface OpenProject {
  card: StoreApi<ProjectCard>
  rename(name: string): Promise<void>
  /** Returns the path of a link to the project without its run. Rejects if the project does not fit. */
  shareFiles(options?: ShareOptions): Promise<string>
}

export interface ProjectStores extends BreaksStores, PackageStores {
  /** Only in a project of the playground. */
  playground?: OpenProject
}
