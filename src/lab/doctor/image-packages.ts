import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { Install, LabService } from '../../contract/lab.ts'
import type { Build } from '../dockerfile/image.ts'
import { UNNEEDED_PACKAGES } from '../packages/alternatives.ts'
import { evaluateMarker } from '../packages/markers.ts'
import { readRequirement, type Requirement } from '../packages/requirement.ts'
import type { Distribution } from '../packages/resolve.ts'
import { readDockerfileRequirements } from '../packages/service-requirements.ts'
import type { ServicePackages } from './packages.ts'

/** Packages that a lab never fetches, and that are known to bring no others along. */
const ALONE = new Set([...UNNEEDED_PACKAGES, 'pip', 'setuptools', 'uv', 'ruff', 'cython'])
/** What the real packages require, of those that a lab skips or has a stand-in for. */
const BRINGS: ReadonlyMap<string, readonly string[]> = new Map([
  ['wheel', ['packaging']],
  ['grpcio-tools', ['grpcio', 'protobuf', 'setuptools']],
  ['onnxruntime', ['flatbuffers', 'numpy', 'packaging', 'protobuf']],
  ['onnxruntime-gpu', ['onnxruntime']],
])
/** Options with which Poetry, uv and PDM leave out the groups for development. */
const ONLY_MAIN = /^--(only|no-default-groups|prod|production)(=|$)/
const WITHOUT_SOME = /^--(without|no-dev|no-group)(=|$)/
const OTHER_GROUPS = /default-groups|tool\.poetry\.group\.(?!(dev|tests?|lint|docs)\b)/
const GROUPS = /dev-dependencies|dependency-groups|tool\.poetry\.group/

/**
 * [P35] The names of all packages in the image that Docker would build, with what they depend on. null if that cannot
 * be told for sure.
 */
export function packagesInImage(
  service: LabService,
  { image, dockerfile }: Build,
  { resolution }: ServicePackages,
  sandbox: ReadonlyMap<string, Distribution>,
  files: Files,
): Set<string> | null {
  if (image === null || image.isOpaque || installsAtStart(service)) return null
  const installs = [...image.installed].map((install) => ({ ...install, file: dockerfile }))
  const { asked, unread, python, isIncomplete } = readDockerfileRequirements({ ...service, installs }, files)
  if (isIncomplete || unread.length > 0 || installs.some((install) => mayAddGroups(install, service, files)))
    return null
  const wanted: Pick<Requirement, 'name' | 'extras'>[] = [...asked]
  const followed = new Set<string>()
  // The loop also visits what it adds.
  for (const { name, extras } of wanted) {
    const key = `${name}[${extras.join()}]`
    if (followed.has(key) || ALONE.has(name)) continue
    followed.add(key)
    const requires =
      BRINGS.get(name) ?? (resolution.packages.find((one) => one.name === name) ?? sandbox.get(name))?.requires
    if (requires === undefined) return null
    const needed = requires
      .flatMap((text) => readRequirement(text) ?? [])
      .filter(({ marker }) => evaluateMarker(marker, extras, python))
    // The version that Docker would install may need other packages than the one that runs here.
    if (needed.length > 1 && resolution.others.some(({ requirement }) => requirement.name === name)) return null
    wanted.push(...needed)
  }
  return new Set(wanted.map(({ name }) => name))
}

const installsAtStart = ({ command, programs = [] }: LabService): boolean =>
  [command, ...programs.map(({ argv }) => argv)].some((argv) =>
    /\b(pip[\d.]*|poetry|pdm|pipenv) install\b|\buv (sync|pip|run(?!.* --no-sync))\b|\buvx\b/.test(argv.join(' ')),
  )

/** Whether a command may install more than a lab reads from it. */
function mayAddGroups({ words }: Install, { context }: LabService, files: Files): boolean {
  if (words.some((word) => /[$*]|^(--dev|-d|--group)(=|$)/.test(word))) return true
  if (!/\b(poetry|pdm|uv)( -\S+)* (install|sync)\b/.test(words.join(' ')) || words.some((word) => ONLY_MAIN.test(word)))
    return false
  const groups = words.some((word) => WITHOUT_SOME.test(word)) ? OTHER_GROUPS : GROUPS
  return Object.entries(files).some(
    ([path, text]) => path.startsWith(context) && path.endsWith('pyproject.toml') && groups.test(decodeFile(text)),
  )
}
