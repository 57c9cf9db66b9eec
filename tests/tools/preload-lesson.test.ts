import type { Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { filesOf } from '../../tools/vite/preload-lesson.ts'

const chunk = (fileName: string, module: string, imports: string[] = [], css: string[] = []): Rolldown.OutputChunk =>
  ({
    type: 'chunk',
    fileName,
    moduleIds: [module],
    facadeModuleId: module,
    imports,
    viteMetadata: { importedCss: new Set(css), importedAssets: new Set() },
  }) as unknown as Rolldown.OutputChunk

it('names what follows the page’s first scripts, and what the index and a lesson need besides', () => {
  const chunks = [
    chunk('assets/index.js', '/app/src/page/shell/start.ts'),
    chunk(
      'assets/main.js',
      '/app/src/page/shell/main.tsx',
      ['assets/index.js', 'assets/react.js'],
      ['assets/main.css'],
    ),
    chunk('assets/react.js', '/app/node_modules/react/index.js'),
    chunk('assets/course.js', '/app/src/page/home/CourseIndex.tsx', ['assets/shared.js', 'assets/react.js']),
    chunk('assets/shared.js', '/app/src/page/course/next-lesson.ts'),
    chunk(
      'assets/page.js',
      '/app/src/page/shell/lab-page/LessonPage.tsx',
      ['assets/design.js', 'assets/react.js', 'assets/shared.js'],
      ['assets/page.css'],
    ),
    chunk(
      'assets/design.js',
      '/app/src/page/design/index.ts',
      ['assets/react.js'],
      ['assets/design.css', 'assets/index.css'],
    ),
    chunk('assets/hello.js', '\0virtual:lesson/01-part/01-hello'),
  ]
  const html = '<script src="./assets/index.js"></script><link href="./assets/index.css">'
  expect(filesOf(chunks, html)).toEqual({
    main: ['assets/main.js', 'assets/main.css', 'assets/react.js'],
    index: ['assets/course.js', 'assets/shared.js'],
    page: ['assets/page.js', 'assets/page.css', 'assets/design.js', 'assets/design.css', 'assets/shared.js'],
    lessons: { '01-part/01-hello': 'assets/hello.js' },
  })
  expect(() => filesOf(chunks.slice(0, 5), html)).toThrow(
    'LessonPage.tsx has no chunk of its own: it has to be imported lazily',
  )
})
