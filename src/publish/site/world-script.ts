import { withoutTypes } from '../../course/lesson/strip-types.ts'
import { UsageError } from '../../contract/usage-error.ts'

const IMPORT = /^import\s+(?:\{(?<names>[^}]*)\}|\*\s*as\s+(?<all>\w+))\s*from\s*(['"])(?<from>[^'"]+)\3;?/gm
const KIT = /^(faultline\/world|msw)$|\/src\/lesson\/world\.ts$/

/**
 * Turns a lesson's world.ts into a module for the page, which provides what it imports
 * (src/page/shell/any-course/lessons.ts). `file`: for messages.
 */
export function worldScript(source: string, file: string): string {
  const script = withoutTypes(source).replace(IMPORT, (...found) => {
    const { names, all, from } = found.at(-1) as Record<'names' | 'all' | 'from', string | undefined>
    if (!KIT.test(from!)) throw refusal(source, from!, file)
    return `const ${all ?? `{${names!.replaceAll(/\bas\b/g, ':')}}`} = globalThis.faultlineWorld`
  })
  const [, other] = /^import\b[^'"]*['"]([^'"]+)/m.exec(script) ?? []
  if (other !== undefined) throw refusal(source, other, file)
  return script
}

function refusal(source: string, from: string, file: string): UsageError {
  const line = source.slice(0, source.indexOf(from)).split('\n').length
  return new UsageError(
    `${file}:${line}: it imports ${from}, which the course's site does not have. Import only from 'faultline/world', and write the rest into this file.`,
  )
}
