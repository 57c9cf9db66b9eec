import { getErrorMessage } from '../../../lib/error-message.ts'
import type { LessonStores } from '../../stores/index.ts'
import { toast } from '../design/index.ts'

/** Copies a link to the moment in view. If the clipboard is unavailable, passes the link to `show`. */
export async function copyLink(stores: LessonStores, show: (link: string) => void): Promise<void> {
  let link: string
  try {
    link = buildShareUrl(await stores.share())
  } catch (error) {
    const help = error instanceof Error && 'help' in error ? ` ${String(error.help)}` : ''
    return toast(`${getErrorMessage(error)}${help}`, 'failed')
  }
  try {
    await navigator.clipboard.writeText(link)
    toast(
      `Link copied, ${link.length.toLocaleString('en')} characters. It holds your changed files, the seed and what you did to the lab.`,
    )
  } catch {
    // Pages served over plain HTTP cannot use the clipboard, and some browsers ask for permission.
    show(link)
  }
}

/**
 * Parameters that are private to this machine or learner: a folder, a host, and a learning platform's data about a
 * visit.
 */
const PRIVATE = ['folder', 'finding', 'host', 'endpoint', 'fetch', 'actor', 'registration', 'activityId']

/** Returns the page's address with another part after the #, without private parameters. */
export function buildShareUrl(path: string, own: string = location.href): string {
  const address = new URL(own)
  for (const name of PRIVATE) address.searchParams.delete(name)
  return `${address.href.split('#')[0]}#${path}`
}
