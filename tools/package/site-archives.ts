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
import { optionalPath, type ImageManifest } from '../../src/process/image.ts'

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
  stored.set(sha256File(path.join(folder, EDITOR, SOURCES)), {
    slices: [byName.get(SOURCES)!, byName.get(FURTHER_SOURCES)!],
    form: { kind: 'split-sources' },
  })
  return stored
}

/**
 * Returns the snapshot's optional extensions. They repeat each other, so they share an archive. Few sites need an
 * archive of each, and those make it themselves.
 */
function optionalExtensions(folder: string): (Member & { bytes: Uint8Array })[] {
  const memories = path.join(folder, IMAGE, OPTIONAL_MEMORY)
  return listFiles(memories).map((name) => {
    const bytes = fs.readFileSync(path.join(memories, name))
    return { bytes, sha256: sha256(bytes), size: bytes.length }
  })
}
