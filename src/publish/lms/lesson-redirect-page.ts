import { escapeHtml } from '../../lib/escape-html.ts'
import type { OutlineLesson } from './outline.ts'

/** The file that a platform opens for a lesson. */
export const launchPage = (name: string): string => `${name}.html`

/**
 * Returns a page that redirects to the lesson in index.html. Platforms could open that address directly, but some drop
 * the part after #, some look for a file with the ? in its name, and some add a second ?.
 */
export function launchText({ id, title }: Pick<OutlineLesson, 'id' | 'title'>): string {
  const address = id.split('/').map(encodeURIComponent).join('/')
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${escapeHtml(title)}</title>
<script>location.replace("index.html?lesson=${address}&" + location.search.slice(1) + "#/lesson/${address}")</script></head>
<body><noscript>This lesson needs JavaScript. Please switch it on and reload.</noscript></body></html>
`
}
