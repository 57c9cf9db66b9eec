import { COMPILED_PACKAGE_ALTERNATIVES, TOOLS, UNNEEDED_PACKAGES } from '../packages/alternatives.ts'
import { isCompatible } from '../packages/version-compatibility.ts'
import { formatCodeList } from '../problems.ts'
import { getTopLevelModule, listPackageModules } from './module-names.ts'
import { OF_THE_LAB, type ServicePackages } from './packages.ts'

/** Says whose fault it is that a service cannot import a module; undefined if that cannot be told. */
export type ExplainModule = (module: string) => string | undefined

/** Modules of the standard library that need a terminal, a screen or a library of the system. */
const NOT_BUILT = /^_?(curses|tkinter|readline|gdbm|posixshmem|interpreters)$/

/** [P35] `inImage`: the packages of the image that Docker would build; null if they are not known. */
export const explainMissingModules =
  ({ declared, resolution }: ServicePackages, inImage: ReadonlySet<string> | null): ExplainModule =>
  (module) => {
    const top = getTopLevelModule(module)
    const provides = (name: string): boolean => listPackageModules(name).includes(top)
    const lacking = resolution.lacking.find(({ requirement }) => provides(requirement.name))
    if (lacking?.isUnpublished)
      return `This is an error in the project: fix ${lacking.place.file}:${lacking.place.line}.`
    if (lacking?.isTemporary) return 'Its package could not be downloaded, so the project itself may be fine.'
    if (lacking || NOT_BUILT.test(top)) return OF_THE_LAB
    if (module.includes('.')) return undefined
    const skipped = [...TOOLS, ...UNNEEDED_PACKAGES].find(provides)
    if (skipped !== undefined && (inImage?.has(skipped) ?? true)) return `A lab skips ${skipped}. ${OF_THE_LAB}`
    // The lab does not know what these would have brought along.
    const changed = [...resolution.lacking, ...resolution.others]
      .map(({ requirement }) => requirement.name)
      .filter((name) => !isCompatible(name))
    if (inImage === null && changed.length + declared.unread.length > 0) {
      const [compiled, instead] = [...COMPILED_PACKAGE_ALTERNATIVES].find(([name]) => provides(name)) ?? []
      const source = changed.length > 0 ? formatCodeList(changed) : 'a requirement'
      const way = compiled ? `${compiled} cannot run here. ${instead}` : 'Add its package to the requirements'
      return `The module may be installed by ${source}, which the lab replaces or leaves out, so this is probably a limit of the lab. ${way}.`
    }
    return undefined
  }
