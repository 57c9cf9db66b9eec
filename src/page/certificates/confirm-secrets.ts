import type { Evidence } from '../../course/certify/self-study/evidence.ts'
import type { LoadLesson } from '../playground/stores/origin.ts'
import { findSecretsInWork } from '../shared/secrets/stores/files.ts'

/** [PG22] Resolves to whether a certificate's work may leave the page. It asks only if the work has secrets. */
export async function confirmSecrets({ lessons }: Evidence, loadLesson: LoadLesson, what: string): Promise<boolean> {
  const secrets = await findSecretsInWork(lessons, loadLesson)
  if (secrets.length === 0) return true
  const { askAboutSecrets } = await import('../shared/secrets/ask-about-secrets.tsx')
  const whyWhole =
    'A certificate contains your work exactly as it passed. To remove the secrets, pass the lesson again without them.'
  return (await askAboutSecrets(secrets, { what, whyWhole })) === 'include'
}
