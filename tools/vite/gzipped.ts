import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { normalizePath, type Plugin } from 'vite'
import { writeAtomic } from '../../src/node/system/files.ts'
import { CACHE } from '../../src/node/system/paths.ts'

const QUERY = /\?gzipped$/

/**
 * `import url from 'FILE?gzipped'` gives the address of the compressed file. It suits a large text that the page only
 * passes on: as a module, a site would hold it twice, plain and compressed.
 */
export function gzipped(): Plugin {
  return {
    name: 'faultline:gzipped',
    enforce: 'pre',
    resolveId: {
      filter: { id: QUERY },
      async handler(id, importer) {
        // Without a query, the development server would give its own bundle of the library.
        const source = await this.resolve(id.replace(QUERY, '?raw'), importer)
        if (!source) return null
        const file = source.id.replace(/\?.*/, '')
        const packed = path.join(CACHE, 'gzipped', `${path.basename(file)}.gz`)
        writeAtomic(packed, gzipSync(fs.readFileSync(file), { level: 9 }))
        return `${normalizePath(packed)}?url`
      },
    },
  }
}
