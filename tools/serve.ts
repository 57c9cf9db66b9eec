import path from 'node:path'
import { parseArgs } from 'node:util'
import { serve } from '../src/publish/site/serve.ts'
import { UNPACKED_DIST } from '../src/node/system/paths.ts'

/** Serves dist/ as `npm start` does, or another folder, and prints its address. */
const { values } = parseArgs({
  options: {
    port: { type: 'string', default: '4173' },
    root: { type: 'string' },
    base: { type: 'string', default: '/' },
    exact: { type: 'boolean', default: false },
  },
})
const server = await serve({
  root: values.root === undefined ? UNPACKED_DIST : path.resolve(values.root),
  port: Number(values.port),
  base: values.base,
  exact: values.exact,
})
console.log(server.url)
