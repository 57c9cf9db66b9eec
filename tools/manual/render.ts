import createMarkdownIt from 'markdown-it'
import type { Manual, ManualPage } from '../../src/contract/manual.ts'
import { useScrollingTables } from '../../src/course/lesson/tables.ts'
import { slugifyHeading, manualRoute } from '../../src/lib/manual.ts'
import { INDEX, manualFiles, relinked, type Link } from './pages.ts'

const md = createMarkdownIt().use(useScrollingTables)
// A browser would break the line after either of an option's hyphens.
md.renderer.rules['code_inline'] = (tokens, i) =>
  `<code>${md.utils.escapeHtml(tokens[i]!.content).replace(/(?<=^|\s)--?[a-z][\w-]*/gi, '<span data-option>$&</span>')}</code>`
type Tokens = ReturnType<typeof md.parse>

/** Renders the docs for a site. `imageAddress` is given an image's path in the project. */
export function renderManual(imageAddress: (file: string) => string, root?: string): Manual {
  const files = manualFiles(root).pages
  const addressOf = ({ file, anchor, isImage }: Link): string | null => {
    if (isImage) return imageAddress(file)
    if (files.includes(file)) return `#${manualRoute(file, anchor)}`
    // The index lists the pages of each folder.
    return file.startsWith('docs/') && file.endsWith('/') ? `#${manualRoute(INDEX)}` : null
  }
  const pages = files.map((file) => ({
    route: manualRoute(file),
    sections: sectionsOf(relinked(file, addressOf, root)),
  }))
  showTitles(pages)
  return { pages, contents: contentsOf(pages[0]!) }
}

/** Replaces a file's name in the text of a link by the page's title, because a site's reader sees no files. */
function showTitles(pages: ManualPage[]): void {
  const titles = new Map(pages.map(({ route, sections }) => [route, md.utils.escapeHtml(sections[0]!.title)]))
  for (const section of pages.flatMap(({ sections }) => sections)) {
    section.html = section.html.replace(
      /(<a href="#([^":]+)(?:\/:[^"]*)?">)[\w./-]+\.md(?=<)/g,
      (_, start: string, route: string) => start + titles.get(route)!,
    )
  }
}

function sectionsOf(markdown: string): ManualPage['sections'] {
  const tokens = md.parse(markdown.replace(/^<!--.*-->$/gm, ''), {})
  const starts = tokens.flatMap(({ type, level }, i) => (type === 'heading_open' && level === 0 ? [i] : []))
  const seen = new Map<string, number>()
  return starts.map((start, i) => {
    const title = tokens[start + 1]!.children!.map(({ content }) => content).join('')
    const anchor = slugifyHeading(title)
    const before = seen.get(anchor) ?? 0
    seen.set(anchor, before + 1)
    return {
      id: before === 0 ? anchor : `${anchor}-${before}`,
      level: Number(tokens[start]!.tag.slice(1)),
      title,
      html: htmlOf(tokens.slice(start + 3, starts[i + 1])),
    }
  })
}

/** Code scrolls with the keyboard. Other sites open in a new tab, because most refuse a learning platform's frame. */
const htmlOf = (tokens: Tokens): string =>
  md.renderer
    .render(tokens, md.options, {})
    .replaceAll('<pre>', '<pre tabindex="0">')
    .replaceAll('<a href="http', '<a target="_blank" rel="noreferrer" href="http')

const contentsOf = (index: ManualPage): Manual['contents'] =>
  index.sections
    .slice(1)
    .filter(({ html }) => html.includes('<a href="#'))
    .map(({ title, html }) => ({
      title,
      entries: [...html.matchAll(/(?:<tr>\s*<td>|<li>)<a href="#([^"]+)">(.*?)<\/a>/g)].map(([, route, text]) => ({
        route: route!,
        title: md.utils.unescapeAll(text!.replace(/<[^>]*>/g, '')),
      })),
    }))
