import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

export const INDEX = 'docs/README.md'

export const readPage = (file: string, root = ROOT): string => fs.readFileSync(path.join(root, file), 'utf8')

/** A link within the project. `file` is relative to the project's root. */
export interface Link {
  text: string
  file: string
  anchor: string
  isImage: boolean
}

/** Code comes first, so that what looks like a link inside it is passed over. */
const CODE_OR_LINK =
  /^ *(`{3,})[\s\S]*?^ *\1|(`+)(?!`)[\s\S]*?(?<!`)\2(?!`)|(?<image>!?)\[(?<text>(?:[^[\]]|\[[^\]]*\])*)\]\((?![a-z]+:)(?<target>[^)\s]+)\)/gm

/**
 * Returns a page's Markdown with new addresses for its links. Where `addressOf` returns null, as for a source file that
 * is not shipped, the link becomes text that names the file.
 */
export const relinked = (page: string, addressOf: (link: Link) => string | null, root = ROOT): string =>
  readPage(page, root).replace(CODE_OR_LINK, (whole, ...rest) => {
    const { image, text = '', target } = rest.at(-1) as Record<string, string | undefined>
    if (target === undefined) return whole
    const [name, anchor = ''] = target.split('#')
    const file = name ? path.posix.join(path.posix.dirname(page), name) : page
    const address = addressOf({ text, file, anchor, isImage: image === '!' })
    if (address !== null) return `${image}[${text}](${address})`
    return text.includes(file) ? text : `${text} (\`${file}\` in Faultline's source)`
  })

function linksOf(page: string, root: string): Link[] {
  const links: Link[] = []
  relinked(
    page,
    (link) => {
      links.push(link)
      return null
    },
    root,
  )
  return links
}

/** These are about Faultline's source, so neither sites nor packages have them. */
export const isForContributors = (file: string): boolean =>
  /^(CONTRIBUTING\.md|docs\/(ARCHITECTURE\.md|SPEC\.md|spec\/|contributing\/))/.test(file)

/** Returns the users' pages that the index leads to, in its order, and their images. No lesson's file is ever a page. */
export function manualFiles(root = ROOT): { pages: string[]; images: string[] } {
  const pages = new Set([INDEX])
  const images = new Set<string>()
  for (const page of pages) {
    for (const { file, isImage } of linksOf(page, root)) {
      if (!fs.existsSync(path.join(root, file))) throw new Error(`${page} links to ${file}, which does not exist.`)
      if (isImage) images.add(file)
      else if (/^(docs\/.+|[^/]+)\.md$/.test(file) && !isForContributors(file)) pages.add(file)
    }
  }
  return { pages: [...pages], images: [...images] }
}
