/** A browser cannot hold a much longer text, and a phone runs out of memory sooner. */
export const MAX_BACKUP_MB = 250

/** Reads a file that the learner has chosen as a backup. */
export async function backupText(file: Blob): Promise<string> {
  if (file.size > MAX_BACKUP_MB * 1e6)
    throw new Error(
      `This file is ${Math.ceil(file.size / 1e6)} MB, but a backup can be at most ${MAX_BACKUP_MB} MB. ` +
        'Choose a file created with “Download a backup”.',
    )
  // Pages that only offer a backup do not pay for the detector of encodings.
  const { decodeText } = await import('../../../contract/decode-text.ts')
  return decodeText(new Uint8Array(await file.arrayBuffer()))
}
