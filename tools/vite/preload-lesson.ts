import path from 'node:path'
import type { Plugin, Rolldown } from 'vite'

/**
 * The page starts with little code (src/page/shell/start.ts), which shows a lesson's text. This makes the browser fetch
 * the rest in parallel. The lesson's name is in the hash of the address, so only a script in the page can know it.
 */
const MAIN = 'src/page/shell/main.tsx'
const PAGE = 'src/page/shell/lab-page/LessonPage.tsx'
const INDEX = 'src/page/home/CourseIndex.tsx'
const LESSON = '\0virtual:lesson/'

export function preloadLesson(): Plugin {
  return {
    name: 'faultline:preload-lesson',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle }) {
        const chunks = Object.values(bundle ?? {}).filter((one) => one.type === 'chunk')
        // Before the styles, because a script after them would wait for them.
        return html.replace('<script type="module"', `<script>${scriptOf(filesOf(chunks, html))}</script>\n    $&`)
      },
    },
  }
}

interface PageFiles {
  /** Files of every page. */
  main: string[]
  /** Additional files of every page that is not a lesson. */
  index: string[]
  /** Additional files of every lesson. */
  page: string[]
  /** Additional files of each lesson, by its id. */
  lessons: Record<string, string>
}

export function filesOf(chunks: Rolldown.OutputChunk[], html: string): PageFiles {
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]))
  const files = new Set<string>()
  const add = (chunk: Rolldown.OutputChunk): void => {
    if (files.has(chunk.fileName) || html.includes(chunk.fileName)) return
    files.add(chunk.fileName)
    for (const name of chunk.viteMetadata?.importedCss ?? []) if (!html.includes(name)) files.add(name)
    for (const name of chunk.imports) add(byName.get(name)!)
  }
  /** Returns the files that a module needs, without those that have already been loaded. */
  const filesWith = (module: string): string[] => {
    const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => id.split(path.sep).join('/').endsWith(module)))
    if (!chunk || html.includes(chunk.fileName))
      throw new Error(`${module} has no chunk of its own: it has to be imported lazily`)
    const before = files.size
    add(chunk)
    return [...files].slice(before)
  }
  const lessons = chunks.filter((chunk) => chunk.facadeModuleId?.startsWith(LESSON))
  const main = filesWith(MAIN)
  const index = filesWith(INDEX)
  // A lesson may need some of the same files.
  for (const name of index) files.delete(name)
  return {
    main,
    index,
    page: filesWith(PAGE),
    lessons: Object.fromEntries(lessons.map((chunk) => [chunk.facadeModuleId!.slice(LESSON.length), chunk.fileName])),
  }
}

const scriptOf = ({ main, index, page, lessons }: PageFiles): string => `
(function () {
  var id = (/^#\\/lesson\\/([^/]+\\/[^/?]+)/.exec(location.hash) || [])[1], lessons = ${JSON.stringify(lessons)}
  function load(files, priority) {
    files.forEach(function (file) {
      var link = document.createElement('link'), isStyle = /\\.css$/.test(file)
      link.rel = isStyle ? 'preload' : 'modulepreload'
      if (isStyle) link.as = 'style'
      link.crossOrigin = ''
      link.fetchPriority = priority
      link.href = './' + file
      document.head.appendChild(link)
    })
  }
  if (!Object.prototype.hasOwnProperty.call(lessons, id)) return load(${JSON.stringify([...main, ...index])}, 'high')
  load([lessons[id]], 'high')
  // What comes after the text, behind what the text needs.
  setTimeout(function () { load(${JSON.stringify([...main, ...page])}, 'low') })
})()
`
