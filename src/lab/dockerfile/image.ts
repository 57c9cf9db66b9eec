import type { CopyRule, Install, ProtocRun } from '../../contract/lab.ts'
import type { Variables } from '../compose/interpolate.ts'
import type { Instruction } from './instructions.ts'
import type { Scope } from './scope.ts'

export type StageInstall = Omit<Install, 'file'>

/**
 * The parts of a Dockerfile that matter to a lab: where the project's files are, and what a container starts. Commands
 * in RUN lines are not run.
 */
export interface Image {
  /** The base image of the last stage. */
  base: string
  cwd: string
  environment: Variables
  copies: CopyRule[]
  entrypoint: string[] | null
  command: string[] | null
  healthcheck: Instruction | null
  interrupts: boolean
  /** Empty folders that the Dockerfile creates. */
  folders: string[]
  /** Commands in RUN lines that may have created files, which a lab does not have. */
  missing: { line: number; command: string }[]
  /** What is copied from stages without Python. A lab has only those of its files that are the project's own. */
  unbuilt: { line: number; base: string; path: string }[]
  protoc: (Omit<ProtocRun, 'place'> & { line: number })[]
  /** Commands that install Python packages. */
  installs: StageInstall[]
  /** Those of them whose packages a real image would have. The others stay behind in an earlier stage. */
  installed: Set<StageInstall>
  /** Whether a command may have installed packages in a way that is not understood. */
  isOpaque: boolean
  /** The files of here-documents, by their paths. */
  written: Record<string, string>
  /** What else a lab does not do. */
  unapplied: { line: number; message: string }[]
  /** Sources of COPY that Docker would not find, as paths in the workspace. */
  absent: { line: number; path: string }[]
  /** Its USER, unless that is root. */
  user: { line: number; name: string } | null
  /** The lines of the last stage's commands, for messages. */
  line: number
}

export interface Stage extends Image {
  name: string
  scope: Scope
  shell: string[]
  /** Whether `command` is from a CMD of this stage, not from its base. */
  hasOwnCommand: boolean
  /** Folders that WORKDIR and COPY have made. */
  knownFolders: string[]
  /** The instructions of ONBUILD, for a stage that begins with this one. */
  triggers: Instruction[]
  hasVirtualEnvironment: boolean
  systemWide: Set<StageInstall>
  /** The stages that it begins with or copies from. */
  needs: Stage[]
  /** Words that cannot be read. Docker minds them only in a stage that it builds. */
  mistakes: { line: number; message: string; help: string }[]
}

/** The result of `build`: the project's folder, and the contents of its Dockerfile. */
export interface Build {
  context: string
  image: Image | null
  dockerfile: string
  ignored: string[]
  installs: Install[]
}
