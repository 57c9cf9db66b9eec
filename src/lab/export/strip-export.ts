import { getFileText, type Files } from '../../contract/files.ts'
import { isGeneratedOverride } from '../compose/compose-files.ts'
import { withoutSettings } from './compose-files.ts'
import { digestExportedFile, MANIFEST, readExportManifest, buildExportManifest, type Manifest } from './manifest.ts'

interface Unexported {
  files: Files
  /** The title under which the project was exported; undefined if it is not an exported one. */
  title?: string
  /** The files that were taken away. The folder faultline/ stands for those in it. */
  removed: string[]
  notes: string[]
}

/** The wiring describes the services as they were at the export, so it is always made anew. */
const isGenerated = (files: Files, path: string): boolean => path.startsWith('faultline/') || isOverride(files, path)
const isOverride = (files: Files, path: string): boolean =>
  /^compose\.(override|faultline)\.yaml$/.test(path) && isGeneratedOverride(files, path)

/**
 * [PG13] Takes away what `exportProject` has added. A Dockerfile or the like that was edited since then has become the
 * learner's own, and stays.
 */
export function withoutExport(files: Files): Unexported {
  const manifest = readExportManifest(files) ?? inferredManifest(files)
  if (manifest === null) return { files, removed: [], notes: [] }
  const added = Object.keys(manifest.added).filter((path) => getFileText(files, path) !== undefined)
  const isEdited = (path: string): boolean => digestExportedFile(getFileText(files, path)!) !== manifest.added[path]
  // An edited Dockerfile still installs the requirements.txt beside it.
  const isNeeded = (path: string): boolean =>
    added.some((other) => other === path.replace(/requirements\.txt$/, 'Dockerfile') && isEdited(other))
  const isOwn = (path: string): boolean => !isGenerated(files, path) && (isEdited(path) || isNeeded(path))
  const gone = new Set([MANIFEST, ...added.filter((path) => !isOwn(path))])
  const kept = Object.fromEntries(Object.entries(files).filter(([path]) => !gone.has(path)))
  const settings = getFileText(files, '.env')
  if (settings !== undefined && withoutSettings(settings) !== settings) {
    kept['.env'] = withoutSettings(settings)
    if (kept['.env'] === '') delete kept['.env']
  }

  const removed = Object.keys(files).filter((path) => !Object.hasOwn(kept, path))
  const notes = added
    .filter((path) => gone.has(path) && isEdited(path))
    .map((path) => `Your changes to \`${path}\` were not imported, because each download regenerates that file.`)
  if (getFileText(files, 'faultline/faults.json')?.includes('{'))
    notes.push('The saved faults in `faultline/faults.json` were not imported. You can still inject faults on the map.')
  if (removed.some((path) => path.endsWith('.md') && /outside world/.test(getFileText(files, path) ?? '')))
    notes.push(
      'The original lab simulated hosts on the internet. They are not part of a download, so calls to them fail.',
    )
  return {
    files: kept,
    ...(manifest.title === '' ? {} : { title: manifest.title }),
    removed: [...new Set(removed.map((path) => (path.startsWith('faultline/') ? 'faultline/' : path)))],
    notes,
  }
}

/** What version 0.1.0, which wrote no manifest, added beside the override: each file's name, and its whole text. */
const ADDED_BY_0_1: [path: RegExp, text: RegExp][] = [
  [/^faultline\/(faults|lab|tap|toxiproxy)\.json$/, /^/],
  [
    /^faultline\/(__init__|__main__|bill|brokers|checks|clients|crashes|experiments|faults|kafka|lab|lab_api|learner_tests|machine|plugin|rabbitmq|records|searches|tap|toxics|wire)\.py$/,
    /^/,
  ],
  [/^pytest\.ini$/, /^\[pytest\]\npythonpath = \.\naddopts = -p faultline\.plugin\n$/],
  [/^\.dockerignore$/, /^checks\nfaultline\n\*\*\/__pycache__\n$/],
  [
    /^(README|FAULTLINE)\.md$/,
    /^# .*\n\nThe services of the lab, on real images\.[^]*( up`\.|faultline clear\n```|instead of refused\.|the real internet\.)\n$/,
  ],
  [
    /(^|\/)Dockerfile$/,
    /^FROM python:3\.14-slim\nENV PYTHONUNBUFFERED=1\n(RUN apt-get update .*\n)?WORKDIR \/app\nCOPY \. \.\nRUN (pip install --no-cache-dir (-r requirements\.txt|poetry .*)|python -c "import tomllib.*)\n(RUN pip install --no-cache-dir( (uvicorn|hypercorn|gunicorn|fastapi-cli|faststream\[cli\]))+\n)?$/,
  ],
  [/(^|\/)requirements\.txt$/, /^# All that the sandbox has, in its versions\.\n([^\s=]+==[^\s=]+\n)+$/],
]

export function inferredManifest(files: Files): Manifest | null {
  if (!['faultline/lab.json', 'faultline/tap.json'].every((path) => Object.hasOwn(files, path))) return null
  const added = Object.keys(files).flatMap((path): [string, string][] => {
    const text = getFileText(files, path)?.replaceAll('\r\n', '\n')
    if (text === undefined) return []
    const isAdded = isOverride(files, path) || ADDED_BY_0_1.some(([name, all]) => name.test(path) && all.test(text))
    return isAdded ? [[path, text]] : []
  })
  const [, readme = ''] = added.find(([path]) => /^(README|FAULTLINE)\.md$/.test(path)) ?? []
  return buildExportManifest(/^# (.*)/.exec(readme)?.[1] ?? '', Object.fromEntries(added))
}
