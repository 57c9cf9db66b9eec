import fs from 'node:fs'
import path from 'node:path'
import { withTemporaryFolder } from '../../src/publish/autograder/folders.ts'
import type { PackedFile, Slice } from '../../src/cli/installed/packed/contents.ts'
import { FURTHER_SOURCES } from '../../src/publish/site/optional-parts.ts'
import { packEditor } from '../../src/publish/site/pack-editor.ts'
import { packImage } from '../../src/publish/site/pack-image.ts'
import { SOURCES } from '../../src/publish/site/split-sources.ts'
import { encodeXz, xzName, type XzJob, type XzSource } from '../../src/publish/site/xz.ts'
import { listFiles, sha256, sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { DATABASE_FILE, MORE_FILE, optionalPath, type ImageManifest } from '../../src/process/image.ts'
import { swapDifferences } from '../../src/runtime/local/page-differences.ts'
import { SNAPSHOT } from '../sandbox/manifest.ts'

/** Where a package has a file's content. */
export type Stored = Pick<PackedFile, 'slices' | 'form'>

type Member = Pick<PackedFile, 'sha256' | 'size' | 'form'>

const OPTIONAL_MEMORY = optionalPath('memory/')
const IMAGE = 'public/sandbox'
const EDITOR = 'site/editor'

/**
 * Adds the xz files that sites need to a package's folder, because they take minutes and Python to make. They
 * hold most of the sandbox and the editor, so the package needs no other copy. Returns their content, by its hash.
 */
export async function addSiteArchives(folder: string, level: number): Promise<Map<string, Stored>> {
  const stored = new Map<string, Stored>()
  const byName = new Map<string, Slice>()
  const add = async (job: XzJob): Promise<string> => {
    const whole = { archive: `packed/${xzName(job)}`, offset: 0, length: job.bytes.length }
    const made = await encodeXz(job, level)
    writeAtomic(path.join(folder, whole.archive), fs.readFileSync(made))
    byName.set(job.name, whole)
    stored.set(sha256(job.bytes), { slices: [whole] })
    return made
  }
  const xzOf: XzSource = async (job) => (job.name.startsWith(OPTIONAL_MEMORY) ? null : add(job))
  const extensions = optionalExtensions(folder)
  const { files, libs, snapshot, first } = await withTemporaryFolder(async (site) => {
    await Promise.all([
      packImage(path.join(folder, IMAGE), path.join(site, 'sandbox'), { target: 'platform', xzOf }),
      packEditor(path.join(folder, EDITOR), path.join(site, 'editor'), { target: 'platform', xzOf }),
      add({ name: OPTIONAL_MEMORY, bytes: Buffer.concat(extensions.map(({ bytes }) => bytes)), isMemory: true }),
    ])
    return JSON.parse(fs.readFileSync(path.join(site, 'sandbox', 'manifest.json'), 'utf8')) as ImageManifest
  })

  /** Notes that a job's content consists of these files, one after the other. */
  const consistsOf = (job: string, members: Member[]): void => {
    let offset = 0
    for (const { sha256: hash, size, form } of members) {
      stored.set(hash, { slices: [{ archive: byName.get(job)!.archive, offset, length: size }], form })
      offset += size
    }
  }
  consistsOf(
    first!.path,
    first!.parts.map((name) => {
      const file = [...files, ...libs, snapshot!].find((one) => (one.name ?? one.path) === name)!
      return file === snapshot ? { ...file, form: { kind: 'near-pointers' } } : file
    }),
  )
  consistsOf(OPTIONAL_MEMORY, extensions)
  for (const file of files.filter((one) => one.asDifferences))
    consistsOf(file.path, [{ ...file, form: { kind: 'differences', from: `${IMAGE}/${SNAPSHOT}` } }])
  stored.set(sha256File(path.join(folder, EDITOR, SOURCES)), {
    slices: [byName.get(SOURCES)!, byName.get(FURTHER_SOURCES)!],
    form: { kind: 'split-sources' },
  })
  return stored
}

/**
 * Returns the snapshot's optional extensions, each as differences from the memory that it extends. In one archive, they
 * take a third less than in the form that a site has. Few sites need that form, and those make it themselves.
 */
function optionalExtensions(folder: string): (Member & { bytes: Uint8Array })[] {
  const read = (name: string): Uint8Array => new Uint8Array(fs.readFileSync(path.join(folder, IMAGE, name)))
  return listFiles(path.join(folder, IMAGE, OPTIONAL_MEMORY)).map((name) => {
    const base = OPTIONAL_MEMORY + name === optionalPath(DATABASE_FILE) ? MORE_FILE : SNAPSHOT
    const bytes = read(OPTIONAL_MEMORY + name)
    const hash = sha256(bytes)
    swapDifferences(bytes, read(base))
    return { bytes, sha256: hash, size: bytes.length, form: { kind: 'differences', from: `${IMAGE}/${base}` } }
  })
}
