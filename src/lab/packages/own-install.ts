import { containerPath, getCopyRules, listMountRules } from '../../contract/container.ts'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { CopyRule, LabService } from '../../contract/lab.ts'
import type { DeclaredPackages } from './declared-packages.ts'
import { joinPathParts, readOwnProject } from './own-project.ts'

/** How a project of the workspace is installed. */
interface OwnInstall {
  folder: string
  tool: string
  /** Whether the package only points to its code, instead of holding a copy. */
  isEditable: boolean
  /** The workspace files that the image has at that point. */
  copies: readonly CopyRule[]
  /** Where the project is if `copies` does not say so, as with `RUN --mount`. */
  cwd: string
}

const READS_METADATA = /\bimportlib[._]metadata\b|\bfrom importlib import .*\bmetadata\b|\bpkg_resources\b/

/** [P34] Adds a project's own package to what a service has: its code, its commands and its metadata. */
export function installOwn(
  { folder, tool, isEditable, copies, cwd }: OwnInstall,
  service: Pick<LabService, 'context' | 'copies' | 'volumes'>,
  files: Files,
  declared: DeclaredPackages,
): void {
  const project = readOwnProject(files, folder)
  if (project === null) return
  const placed = copies.map((copied) => containerPath(copied, project.file)).findLast((path) => path !== null)
  const path = `/${joinPathParts((placed?.replace(/\/[^/]*$/, '') ?? cwd).slice(1), project.root)}`
  const isPackage = tool === 'uv' || tool === 'poetry' ? project.isPackageFor[tool] : true
  const code = project.modules.map((module) => ({
    from: joinPathParts(folder, project.root, module),
    to: `/${joinPathParts(path.slice(1), module)}`,
  }))
  const names = Object.keys(files)
  const has = (rules: readonly CopyRule[], module: CopyRule): boolean => {
    const file = names.find((name) => name.endsWith('.py') && containerPath(module, name) !== null)!
    return rules.some((copied) => containerPath(copied, file) === containerPath(module, file))
  }
  const mounts = listMountRules(service.volumes)
  const built = isPackage && !isEditable ? code.filter((module) => placed === undefined || has(copies, module)) : []
  const isAsked = names.some(
    (name) => name.endsWith('.py') && name.startsWith(folder) && READS_METADATA.test(decodeFile(files[name]!)),
  )
  // Most services never look at their metadata, and start sooner without it.
  const hasMetadata = isPackage && (isAsked || project.entryPoints.length > 0)
  const isImportable = project.root !== '' || built.length > 0 || (isPackage && isEditable && code.length > 0)
  // Many Dockerfiles install a project twice: before its code is there, and after.
  const isOther = (one: { project: { file: string } }): boolean => one.project.file !== project.file
  if (!isImportable && !declared.own.every(isOther)) return
  declared.own = declared.own.filter(isOther)
  declared.own.push({
    project,
    hasMetadata,
    lacksVersion: hasMetadata && isAsked && project.version === undefined,
    path: isImportable ? path : null,
    copies: built.filter((module) => !has([...getCopyRules(service), ...mounts], module)),
  })
}
