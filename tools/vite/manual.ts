import path from 'node:path'
import type { Plugin } from 'vite'
import { ROOT } from '../../src/node/system/paths.ts'
import { manualFiles } from '../manual/pages.ts'
import { renderManual } from '../manual/render.ts'

const ID = 'virtual:manual'

/** Provides all pages of the docs as one module, because hosts limit the number of files. `root` contains docs/. */
export function manual(root = ROOT): Plugin {
  return {
    name: 'faultline:manual',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    load(id) {
      if (id !== `\0${ID}`) return null
      const { pages, images } = manualFiles(root)
      for (const page of pages) this.addWatchFile(path.join(root, page))
      // A site has the files of public/ anyway. The addresses of other images are known only once they are bundled.
      const bundled = images.filter((file) => !file.startsWith('public/'))
      const rendered = renderManual(
        (file) => (bundled.includes(file) ? `@image${bundled.indexOf(file)}@` : path.posix.relative('public', file)),
        root,
      )
      return [
        ...bundled.map((file, i) => `import image${i} from ${JSON.stringify(path.join(root, file))}`),
        `export default ${JSON.stringify(rendered).replace(/@(image\d+)@/g, '" + $1 + "')}`,
      ].join('\n')
    },
  }
}
