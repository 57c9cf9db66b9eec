import type { Plugin } from 'vite'
import type { FigureFiles } from '../../src/publish/site/figure-files.ts'
import type { LessonsApi } from './lessons.ts'
import { own } from './own.ts'

/** Adds the lessons' figures to a build. The development server draws a lesson's figures when the page asks for one. */
export function figures(): Plugin {
  let lessons: LessonsApi
  async function draw(only?: string): Promise<FigureFiles> {
    const { figureFiles } = await own<typeof import('../../src/publish/site/figure-files.ts')>(
      'src/publish/site/figure-files.ts',
    )
    const wanted = (await lessons.loaded()).filter(({ lesson }) => lesson.id === (only ?? lesson.id))
    return figureFiles(wanted, { solutions: await lessons.hasSolutions() })
  }
  return {
    name: 'faultline:figures',
    configResolved({ plugins }) {
      lessons = plugins.find(({ name }) => name === 'faultline:lessons')!.api as LessonsApi
    },
    generateBundle: {
      // By then, the sandbox has been made.
      order: 'post',
      async handler() {
        const { files, problems } = await draw()
        if (problems.length > 0) this.error(`Figures cannot be drawn:\n${problems.join('\n')}`)
        for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source })
      },
    },
    configureServer(server) {
      // The page asks for all figures of a lesson at once, and the later requests find them in the cache.
      let queue: Promise<unknown> = Promise.resolve()
      server.middlewares.use((request, response, next) => {
        const [, file, lesson] = /^\/(lessons\/(.+)\/figures\/\w+\.json)$/.exec(request.url ?? '') ?? []
        if (file === undefined) return next()
        queue = queue
          .then(() => draw(lesson))
          .then(({ files }) => (files.has(file) ? response.end(files.get(file)) : response.writeHead(404).end()), next)
      })
    },
  }
}
