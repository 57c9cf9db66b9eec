import fs from 'node:fs'
import path from 'node:path'
import { it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { pin, section } from './pin.ts'

/** Routes and parameters are declared where they are used, so this reads them from the source. */
function findIn(folder: string, pattern: RegExp): string[] {
  const found = fs
    .globSync(`${folder}/**/*.{ts,tsx}`, { cwd: ROOT })
    .flatMap((file) => [...fs.readFileSync(path.join(ROOT, file), 'utf8').matchAll(pattern)].map((match) => match[1]!))
  return [...new Set(found)].sort()
}

const ROUTE = /<Route\s+path="([^"]+)"/g
const PARAMETER = /(?:URLSearchParams\([^()]*\)|\.searchParams)\s*\.get\('([^']+)'\)/g

it('the page and the host keep their addresses', async () => {
  await pin('addresses', [
    ...section("The page's routes, after the #", findIn('src/page', ROUTE)),
    ...section("The page's query parameters", findIn('src/page', PARAMETER)),
    ...section("The query parameters of the host's control port", findIn('src/runtime/host', PARAMETER)),
  ])
})
