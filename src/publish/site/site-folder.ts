import fs from 'node:fs'
import path from 'node:path'
import { AUTHORING } from '../../contract/authoring-library.ts'
import { PLATFORM_PAGE } from '../../contract/lms-launcher.ts'
import { OFFLINE_NEEDS } from '../../contract/offline.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { listOwnFiles, type Output } from '../../node/output/own-files.ts'
import { listFiles } from '../../node/system/files.ts'

/** The files that are there only to switch off a host's defaults. */
const isOptional = (name: string): boolean => name === '404.html' || name === '.nojekyll'

/** A site's folder. Users add their host's files to it, and often make it a Git repository. */
export const SITE: Output = { name: 'site', isOptional, findUnlisted }

/** What a repository for a host may have before its first site. */
const OF_HOSTS = /^(\..*|CNAME|_headers|_redirects|vercel\.json|netlify\.toml|README\.md|LICENSE)$/

/** Refuses a folder that serves another purpose, because its files would be published with the site. */
export function assertSiteFolder(out: string): void {
  if (!fs.existsSync(out) || isSite(out) || listOwnFiles(out, SITE).length > 0) return
  if (fs.statSync(out).isDirectory() && fs.readdirSync(out).every((name) => OF_HOSTS.test(name))) return
  throw new UsageError(`${out} is not empty and is not a course site. Choose another folder with --out.`)
}

const isSite = (folder: string): boolean =>
  ['index.html', 'service-worker.js', 'sandbox'].every((name) => fs.existsSync(path.join(folder, name)))

const OF_FAULTLINE = new RegExp(`^((sandbox|editor|host)/|${AUTHORING}/.*\\.json\\.gz$)`)

/** A site names its page's and its lessons' files in its lists for offline use. */
function findUnlisted(folder: string, wanted: readonly string[]): string[] {
  if (!isSite(folder)) return []
  const lists = ['service-worker.js', OFFLINE_NEEDS]
    .map((name) => path.join(folder, name))
    .map((file) => (fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n', 1)[0] : ''))
    .join()
  const known = new Set([...wanted.filter((name) => !isOptional(name)), PLATFORM_PAGE])
  const isKnown = (name: string): boolean => known.has(name) || lists.includes(JSON.stringify(name))
  return listFiles(folder, (name) => name === '.git').filter(
    (name) => OF_FAULTLINE.test(name) || isKnown(name) || isKnown(name.replace(/\.(gz|br|xz)$/, '')),
  )
}
