import type { Outcome } from './stores/downloads.ts'

export const megabytesText = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`

const KEPT = 'The files downloaded so far are kept.'

const OUTCOMES: Record<Exclude<Outcome['kind'], 'wrong-file'>, string> = {
  done: 'The download is complete.',
  cancelled: `You cancelled the download. ${KEPT}`,
  full: 'The browser’s storage is full. Free some disk space and resume, or remove the downloads to leave room for your work.',
  network: `The connection failed. ${KEPT} Resume once you are online.`,
  page: 'The page itself could not be stored. Check the connection and the free disk space, then resume.',
  updated: 'The site has been updated. Reload the page, then download the rest.',
  removed: 'The downloads have been removed. Your work is kept.',
  blocked: 'The browser does not let this site store files. A private window or a privacy setting may be the cause.',
}

export const outcomeText = (outcome: Outcome): string =>
  outcome.kind === 'wrong-file'
    ? `The download stopped: ${outcome.detail}. Resume later, and if it happens again, tell whoever runs this site.`
    : OUTCOMES[outcome.kind]

/** Why this page cannot work offline; null if it can. */
export function whyNotOffline(): string | null {
  if (!isSecureContext) return 'Browsers let a site work offline only if its address begins with https.'
  if (!('serviceWorker' in navigator))
    return 'This browser does not let the site work offline, perhaps because this is a private window.'
  if (location.search !== '') return 'This page cannot work offline: it depends on the program or site that opened it.'
  return import.meta.env.PROD ? null : 'The development server does not support offline use.'
}
