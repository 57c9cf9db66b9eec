import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { declaredTexts, isNoticeFile, type Notice } from './notice.ts'

/** A CycloneDX bill of materials, in which a wheel lists the Rust crates that are compiled into it. */
interface Bill {
  components?: { name: string; version: string; author?: string; licenses?: { expression?: string }[] }[]
}

function compiledIn(json: string): string {
  const lines = ((JSON.parse(json) as Bill).components ?? []).map(({ name, version, author, licenses = [] }) =>
    [`  ${name} ${version}`, ...licenses.map(({ expression }) => expression), author].filter(Boolean).join('; '),
  )
  return ['It is built from:', ...lines].join('\n')
}

/** Returns the notice of a Python package, including those of any code that it vendors. */
export function wheelNotice(wheel: Uint8Array): Notice {
  const read = (isWanted: (file: string) => boolean): string[] =>
    Object.values(unzipSync(wheel, { filter: ({ name, originalSize }) => originalSize > 0 && isWanted(name) })).map(
      (bytes) => strFromU8(bytes),
    )
  const [metadata = ''] = read((file) => /^[^/]+\.dist-info\/METADATA$/.test(file))
  const field = (key: string): string | undefined => new RegExp(`^${key} (.+)`, 'im').exec(metadata)?.[1]
  const name = `${field('Name:')} ${field('Version:')} (Python)`
  const texts = read((file) => file.includes('.dist-info/licenses/') || isNoticeFile(path.posix.basename(file)))
  if (texts.length === 0)
    texts.push(
      ...declaredTexts(name, field('License(?:-Expression)?:')?.replace(' License ', '-'), field('Author(?:-email)?:')),
    )
  return {
    name,
    source:
      field('Project-URL: (?:Source|Source Code|Repository|Code),') ?? field('(?:Home-page:|Project-URL: Homepage,)'),
    texts: [...texts, ...read((file) => /\.dist-info\/sboms\/.*\.cyclonedx\.json$/.test(file)).map(compiledIn)],
  }
}
