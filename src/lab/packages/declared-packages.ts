import type { CopyRule } from '../../contract/lab.ts'
import { normalisePackageName, type RequirementLocation, type Requirement } from './requirement.ts'

/** A requirement, and the line that contains it. */
interface Asked extends Requirement {
  place: RequirementLocation
  /** The values of its --hash options, such as `sha256:9f86…`, if it has any. */
  hashes?: string[]
}

/** [P34] A package in the workspace, as its pyproject.toml, setup.cfg or setup.py describes it. */
export interface OwnProject {
  file: string
  name: string
  /** undefined if only a build can tell. */
  version: string | undefined
  summary: string
  entryPoints: [group: string, line: string][]
  /** The folder with its modules, relative to the project's: '' or such as `src`. */
  root: string
  /** The names of its top-level folders and files in `root`. */
  modules: string[]
  /** Whether uv and Poetry install it. pip always does. */
  isPackageFor: { uv: boolean; poetry: boolean }
}

interface Own {
  project: OwnProject
  hasMetadata: boolean
  /** Whether its code may ask for a version that only a build can tell. */
  lacksVersion: boolean
  /** The folder in the container from which its modules are imported; null if it has none. */
  path: string | null
  /** Its modules that the image has only as part of the installed package. */
  copies: CopyRule[]
}

/** The packages for which a project asks. */
export interface DeclaredPackages {
  asked: Asked[]
  /** Version constraints by package name. They apply only if the package is needed. */
  constraints: Map<string, string>
  /** Lines that name a package in a way that is not supported here. */
  unread: { place: RequirementLocation; message: string; isSyntaxError?: true }[]
  /** The project's own packages, which are installed as well. */
  own: Own[]
  /** The folders of the workspace that are named as packages, as in `pip install .` */
  folders: { folder: string; isEditable: boolean }[]
  /** The packages of which a comment asks for the sandbox's version, with its place; '' stands for all of them. */
  fromSandbox: Map<string, RequirementLocation>
  /** Set if a build would read a list that a lab cannot find. */
  isIncomplete?: true
  /** The Python of the image, such as 3.9, if it is older than the sandbox's. The list's markers refer to it. */
  python?: string
}

export const createEmptyDeclared = (python?: string): DeclaredPackages => ({
  ...(python ? { python } : {}),
  asked: [],
  constraints: new Map(),
  unread: [],
  own: [],
  folders: [],
  fromSandbox: new Map(),
})

/** Whether there is nothing to fetch, report or install. */
export const declaresNothing = ({ asked, unread, own }: DeclaredPackages): boolean =>
  asked.length + unread.length + own.length === 0

/** The comment that chooses the sandbox's version: of the packages that follow it, or else of all. */
export const USE_SANDBOX = '# faultline: use-sandbox'

/** Reads such comments from a package list of any format. */
export function readComments(text: string, file: string, { fromSandbox }: DeclaredPackages): void {
  for (const [i, line] of text.split(/\r\n?|\n/).entries()) {
    const names = /#\s*faultline:\s*use-sandbox(?![\w-])(.*)/.exec(line)?.[1]
    if (names === undefined) continue
    for (const name of names.match(/[\w.-]+/g) ?? [''])
      fromSandbox.set(normalisePackageName(name), { file, line: i + 1 })
  }
}

/** The comment that asks for the sandbox's version of a package, if there is one. */
export const prefersSandbox = ({ fromSandbox }: DeclaredPackages, name: string): RequirementLocation | undefined =>
  fromSandbox.get(name) ?? fromSandbox.get('')

/** The same text for two lists whose packages are resolved alike, wherever they are written. */
export const computeRequirementsKey = ({ asked, constraints, fromSandbox }: DeclaredPackages): string =>
  JSON.stringify([
    asked.map(({ name, extras, specifier }) => [name, extras, specifier]),
    [...constraints],
    [...fromSandbox.keys()],
  ])
