import type { SandboxImage } from './image.ts'
import { installPlatform } from './virtual-clocks.ts'
import { MachinePool, type PoolOptions } from './pool.ts'
import { warmUp } from './warm-up.ts'
import { makeSnapshot } from './make-snapshot.ts'

/** The result: the shipped snapshot fits, the engine needed one of its own, or it works without one. */
type Fit = 'fits' | 'made' | 'cold'

interface OpenOptions extends PoolOptions {
  onColdBoot(): void
  /** Whether somebody is waiting for the pool, so that the warm-up should be skipped. Called more than once. */
  hurried?: () => Promise<boolean>
}

/**
 * Opens a pool with its first interpreter. Its snapshot is known to work in this engine, whose function tables have to
 * have the same layout as where it was made. If the shipped snapshot does not fit, a new one is made here. If that does
 * not work either, each interpreter starts without one.
 */
export async function openPool(image: SandboxImage, options: OpenOptions): Promise<{ pool: MachinePool; fit: Fit }> {
  const shipped = image.snapshot && (await provenPool(image, options))
  if (shipped) return { pool: shipped, fit: 'fits' }
  // If the download failed, the engine is not the cause.
  await image.arriving
  options.onColdBoot()
  // Starting without a snapshot reads all files.
  await image.pieces?.fetchAll()
  image.snapshot = await makeSnapshot(image, options.base).catch(() => null)
  image.more = null
  const own = image.snapshot && (await provenPool(image, options))
  if (own) return { pool: own, fit: 'made' }
  image.snapshot = null
  return { pool: new MachinePool(image, options), fit: 'cold' }
}

async function provenPool(
  image: SandboxImage,
  { hurried = async () => false, ...options }: OpenOptions,
): Promise<MachinePool | null> {
  try {
    const pool = new MachinePool(image, options)
    // Checked as late as possible, because the user may press Run while the memory is still being loaded.
    const { arriving } = image
    image.arriving = Promise.resolve(arriving).then(async () => {
      pool.inHurry = await hurried()
    })
    // Most labs have two services, and there is time for a second interpreter while the memory is being loaded.
    if (arriving) pool.prepare(1).catch(() => {})
    await pool.prepare(1)
    image.arriving = null
    if (!pool.inHurry) await warmUp(pool, installPlatform(), hurried)
    return pool
  } catch {
    return null
  }
}
