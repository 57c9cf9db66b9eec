import path from 'node:path'
import { normalizePath, type Plugin } from 'vite'
import { NO_COURSE } from '../../src/course/lesson/course-in-page.ts'
import { ROOT } from '../../src/node/system/paths.ts'

/**
 * Replaces `lessons` and `lessonPackages`: the page reads its course from its index.html, so that it can be built
 * before there is a course.
 */
const MODULES = [
  'lessons',
  'glossary',
  'lesson-search',
  'lesson-summaries',
  'packages',
  'lessons-with-packages',
  'reviews',
]

export function anyCourse(): Plugin {
  return {
    name: 'faultline:course-apart',
    resolveId: (id) =>
      id.startsWith('virtual:') && MODULES.includes(id.slice(8))
        ? normalizePath(path.join(ROOT, 'src/page/shell/any-course', `${id.slice(8)}.ts`))
        : null,
    transformIndexHtml: () => [
      {
        tag: 'script',
        attrs: { type: 'application/json', id: 'course' },
        children: JSON.stringify(NO_COURSE),
        injectTo: 'head-prepend',
      },
    ],
  }
}
