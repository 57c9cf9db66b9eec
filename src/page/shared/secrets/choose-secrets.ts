import type { Files } from '../../../contract/files.ts'
import { withoutSecrets } from './stores/files.ts'

/**
 * [PG22] Resolves to the files of a download, as the user wants them; null if they cancel. `own` are those of the files
 * that the user has written.
 */
export async function chooseSecrets(files: Files, published: unknown, own = files): Promise<Files | null> {
  const safe = withoutSecrets(files, published, own)
  if (safe.secrets.length === 0) return files
  const answer = await (await import('./ask-about-secrets.tsx')).askAboutSecrets(safe.secrets, { what: 'download' })
  return answer === 'cancel' ? null : answer === 'include' ? files : safe.files
}
