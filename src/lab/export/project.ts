import type { Files } from '../../contract/files.ts'
import { asContainer } from '../functions/cloud-function.ts'
import { clusterFiles } from './cluster.ts'
import { composeFilesOf } from './compose-files.ts'
import { imageOf, pinsIn } from './dockerfile.ts'
import type { Exported } from './exported.ts'
import { MANIFEST, manifestOf } from './manifest.ts'
import { obstacleIn } from './obstacles.ts'
import { unwiredOverride, wire } from './override.ts'
import { withPortsInUse } from './ports-in-use.ts'
import { readmeOf } from './readme.ts'
import { withWhoseFiles } from './whose-files.ts'

/**
 * The files that every project includes: the pytest plugin and the tap (python/native and the fixture of
 * python/faultline/lab), and the sandbox's package versions.
 */
export interface Kit {
  plugin: Record<string, string>
  lock: string
}

/** The name of the file with instructions. It does not replace the project's own README. */
export const readmeName = (files: Exported['files']): string =>
  Object.keys(files).some((path) => /^readme(\.\w+)?$/i.test(path)) ? 'FAULTLINE.md' : 'README.md'

/**
 * Exports a lab as a project for the learner's own machine, with `docker compose up` on the real images and `pytest
 * checks` against them. A cluster is exported for kubectl instead.
 */
export function exportProject(given: Exported, kit: Kit): Files {
  if (given.lab.cluster) return withAdded(given, clusterFiles(given, pinsIn(kit.lock), readmeName(given.files)))
  const exported = { ...given, lab: withPortsInUse({ ...given.lab, services: given.lab.services.map(asContainer) }) }
  const compose = composeFilesOf(exported.files)
  const { override, ...wiring } = wire(exported.lab, compose.base, exported.files)
  const obstacle = obstacleIn(exported, compose.own)
  const pins = pinsIn(kit.lock)
  const contexts = Object.groupBy(
    exported.lab.services.filter(({ broker }) => broker === undefined),
    ({ context }) => context,
  )
  const images = Object.entries(contexts).map(([context, services]) =>
    imageOf(context, services!, exported.files, pins),
  )
  const generated: Record<string, string> = {
    ...(Object.assign({}, ...images) as Record<string, string>),
    ...Object.fromEntries(Object.entries(kit.plugin).map(([name, text]) => [`faultline/${name}`, text])),
    ...compose.added,
    [compose.wiring]:
      obstacle?.isWired === false ? unwiredOverride(exported.lab, compose.base, exported.files) : override,
    'faultline/toxiproxy.json': json(wiring.toxiproxy),
    'faultline/tap.json': json(wiring.tap),
    'faultline/lab.json': json(wiring.lab),
    'faultline/faults.json': json(exported.faults),
    'pytest.ini': '[pytest]\npythonpath = .\naddopts = -p faultline.plugin\n',
    '.dockerignore': 'checks\nfaultline\n**/__pycache__\n',
    [readmeName(exported.files)]: readmeOf(exported, pins, compose, obstacle),
  }
  return { ...withAdded(exported, generated), ...compose.settings }
}

const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

/** The learner's own files stay as they are. */
function withAdded(exported: Exported, generated: Record<string, string>): Files {
  const { title, files, checks } = exported
  const added = Object.fromEntries(Object.entries(generated).filter(([path]) => !Object.hasOwn(files, path)))
  const readme = readmeName(files)
  if (Object.hasOwn(added, readme)) added[readme] = withWhoseFiles(added[readme]!, exported, added)
  return { ...added, [MANIFEST]: json(manifestOf(title, added)), ...checks, ...files }
}
