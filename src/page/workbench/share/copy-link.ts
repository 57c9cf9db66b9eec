import { getErrorMessage } from '../../../lib/error-message.ts'
import type { LessonStores } from '../../lab/index.ts'
import type { Secret } from '../../shared/secrets/stores/redaction.ts'
import { SolutionInLink, type ShareOptions } from '../../lab/stores/share-options.ts'
import { toast } from '../../design/index.ts'
import { buildShareUrl, RUN_LINK_CONTENT } from './share-url.ts'

/** Copies a link to the moment in view. If the clipboard is unavailable, passes the link to `show`. */
export async function copyLink(
  stores: LessonStores,
  show: (link: string) => void,
  options: ShareOptions = {},
): Promise<void> {
  let path: string | null
  try {
    path = await makePath(stores, options)
  } catch (error) {
    if (error instanceof SolutionInLink)
      return toast(error.message, 'degraded', {
        title: 'Share the solution too',
        run: () => void copyLink(stores, show, { withSolution: true }),
      })
    const help = error instanceof Error && 'help' in error ? ` ${String(error.help)}` : ''
    return toast(`${getErrorMessage(error)}${help}`, 'failed')
  }
  if (path === null) return
  const link = buildShareUrl(path)
  try {
    await navigator.clipboard.writeText(link)
    toast(`Link copied, ${link.length.toLocaleString('en')} characters. It contains ${RUN_LINK_CONTENT}.`)
  } catch {
    // Pages served over plain HTTP cannot use the clipboard, and some browsers ask for permission.
    show(link)
  }
}

/** Resolves to null if the user is asked about their secrets, and cancels. */
async function makePath(stores: LessonStores, options: ShareOptions): Promise<string | null> {
  const secrets: Secret[] = []
  const path = await stores.share({ ...options, onSecrets: (found) => secrets.push(...found) })
  if (secrets.length === 0) return path
  const answer = await (
    await import('../../shared/secrets/ask-about-secrets.tsx')
  ).askAboutSecrets(secrets, { what: 'link' })
  return answer === 'cancel' ? null : answer === 'include' ? stores.share({ ...options, withSecrets: true }) : path
}
