import type { SourceProblem } from './lab.ts'

/** What `docker build` would make of a folder, as far as that is known without running any command. Plain data. */
export interface BuiltImage {
  /** The steps of all stages that the image needs, in order. */
  steps: BuildStep[]
  /** The instructions that the image keeps, oldest first, without those of its base image. */
  layers: Layer[]
  base: string
  /** As written after USER; '' is root. */
  user: string
  cwd: string
  /** ENTRYPOINT and CMD together. */
  command: string[]
  environment: Record<string, string>
  stopSignal: string
  /** Why Docker could not build the image, or not start it. */
  problems: SourceProblem[]
}

export interface BuildStep {
  /** As BuildKit prints it: `[builder 2/4] WORKDIR /app`. */
  title: string
  line: number
  /** A step is cached if an earlier build had a step with this key. */
  key: string
  /** Whether it installs Python packages. */
  installs: boolean
}

export interface Layer {
  /** As `docker history` prints it. */
  createdBy: string
  line: number
  /** The workspace files that it adds, by their paths in the image. */
  files: Record<string, string>
  /** The paths that it deletes. Earlier layers still hold those files. */
  deleted: string[]
  /** Whether it adds Python packages, by installing them or by copying from a stage that has. */
  hasPackages: boolean
  /** Who ran its command; '' is root. */
  user: string
}
