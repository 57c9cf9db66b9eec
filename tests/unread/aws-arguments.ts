import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync, strFromU8, unzipSync } from 'fflate'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT, WHEELS } from '../../src/node/system/paths.ts'

interface Model {
  operations: Record<string, { input?: { shape: string } }>
  shapes: Record<string, { members?: Record<string, { shape: string }>; member?: Shape; value?: Shape }>
}
interface Shape {
  shape: string
}

/** The folders that hold the code of each service. */
const CODE: Record<string, string[]> = {
  sqs: ['sqs'],
  sns: ['sns'],
  lambda: ['lambda-api', 'streams'],
  dynamodb: ['dynamodb'],
  dynamodbstreams: ['dynamodb'],
}

function modelOf(service: string): Model {
  const wheel = fs.readdirSync(WHEELS).find((name) => name.startsWith('botocore-'))!
  const files = unzipSync(fs.readFileSync(path.join(WHEELS, wheel)), {
    filter: ({ name }) => name.startsWith(`botocore/data/${service}/`) && name.endsWith('/service-2.json.gz'),
  })
  return JSON.parse(strFromU8(gunzipSync(files[Object.keys(files).sort().at(-1)!]!))) as Model
}

/** The words of a service's code, without its comments. */
function wordsOf(service: string): Set<string> {
  const folders = CODE[service]!.map((folder) => path.join(ROOT, 'src/servers/cloud/aws', folder))
  const texts = folders.flatMap((folder) =>
    listFiles(folder).map((name) => fs.readFileSync(path.join(folder, name), 'utf8')),
  )
  return new Set(texts.flatMap((text) => text.replaceAll(/\/\*[^]*?\*\/|^\s*\/\/.*/gm, '').match(/\w+/g) ?? []))
}

/**
 * The arguments of these operations that botocore lets a caller send, and that the service's code never names. Nested
 * ones have a path, in which `*` stands for the items of a list or the values of a map.
 */
export function unnamedArguments(service: string, operations: readonly string[]): string[] {
  const [model, words] = [modelOf(service), wordsOf(service)]
  function unnamed({ shape }: Shape, parents: readonly string[], open: readonly string[]): string[] {
    if (open.includes(shape)) return []
    const { members = {}, member, value } = model.shapes[shape]!
    const items = member ?? value
    if (items) return unnamed(items, [...parents, '*'], [...open, shape])
    return Object.entries(members).flatMap(([name, inner]) =>
      words.has(name) ? unnamed(inner, [...parents, name], [...open, shape]) : [[...parents, name].join('.')],
    )
  }
  const inputs = operations.flatMap((name) => model.operations[name]?.input ?? [])
  return [...new Set(inputs.flatMap((input) => unnamed(input, [], [])))].sort()
}
