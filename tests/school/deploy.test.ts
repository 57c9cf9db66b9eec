import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import * as z from 'zod'
import { makeProgram } from '../../src/cli/program/index.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { parseInstructions } from '../../src/lab/dockerfile/instructions.ts'

const read = (name: string): string => fs.readFileSync(path.join(ROOT, 'deploy', name), 'utf8')

interface Definition {
  allOf?: { $ref: string }[]
  properties?: object
  unevaluatedProperties?: false
}

/** zod lacks `unevaluatedProperties`. A closed object with the properties of all its parts says the same. */
function schemaOf(name: string) {
  const text = fs.readFileSync(path.join(import.meta.dirname, 'schemas', name), 'utf8')
  const schema = JSON.parse(text) as { $defs: Record<string, Definition> }
  for (const [key, { allOf = [], unevaluatedProperties, ...own }] of Object.entries(schema.$defs)) {
    if (unevaluatedProperties === undefined) continue
    const parts = [...allOf.map(({ $ref }) => schema.$defs[path.posix.basename($ref)]!), own]
    const properties = Object.fromEntries(parts.flatMap((part) => Object.entries(part.properties ?? {})))
    const closed = { ...own, type: 'object', properties, additionalProperties: false }
    schema.$defs[key] = closed
  }
  return z.fromJSONSchema(schema as Parameters<typeof z.fromJSONSchema>[0])
}

interface Container {
  args: string[]
  resources: { limits?: { memory: string } }
  volumeMounts?: { name: string; mountPath: string }[]
}

interface Resource {
  kind: string
  metadata: { name: string }
  spec: { template?: { spec: { containers: Container[]; volumes?: object[] } } }
}

const compose = parse(read('compose.yaml'), { merge: true }) as {
  services: Record<string, { build?: string; command: string[] }>
}
const resources = parseAllDocuments(read('kubernetes.yaml')).map((one) => one.toJS() as Resource)

it('the Compose file fits the Compose Specification', () => {
  const schema = schemaOf('compose.schema.json')
  expect(schema.safeParse(compose).error?.issues ?? []).toEqual([])
  for (const server of [{ comand: [] }, { volumes: 'data:/data' }])
    expect(schema.safeParse({ services: { server } }).success).toBe(false)
})

it('the Kubernetes resources fit their schemas', () => {
  const schema = schemaOf('kubernetes.schema.json')
  expect(resources).toHaveLength(5)
  for (const one of resources) {
    expect(schema.safeParse(one).error?.issues ?? []).toEqual([])
    expect(schema.safeParse({ ...one, spec: { ...one.spec, replica: 2 } }).success).toBe(false)
  }
})

it('a worker in Kubernetes has memory for the largest lesson in all of its jobs at once', () => {
  const containers = resources.flatMap(({ spec }) => spec.template?.spec.containers ?? [])
  const worker = containers.find(({ args }) => args[0] === 'worker')!
  const jobs = Number(/--jobs=(\d+)/.exec(worker.args.join(' '))![1])
  const gibibytes = Number(/^(\d+)Gi$/.exec(worker.resources.limits!.memory)![1])
  expect(gibibytes).toBeGreaterThan(4 * jobs)
})

it('[SC186] on Kubernetes, the backups are on a volume that outlives the pods', () => {
  const pod = resources.find(({ metadata }) => metadata.name === 'school-server')!.spec.template!.spec
  const { args, volumeMounts } = pod.containers[0]!
  const mount = volumeMounts!.find(({ mountPath }) => args.includes(`--backups=${mountPath}`))
  const claim = resources.find(({ kind }) => kind === 'PersistentVolumeClaim')
  expect(pod.volumes).toContainEqual({ name: mount?.name, persistentVolumeClaim: { claimName: claim?.metadata.name } })
})

it('[SC55] Kubernetes neither restarts a server nor takes it out of service when the workers are missing', () => {
  const probed = [...read('kubernetes.yaml').matchAll(/httpGet: \{ path: ([^,]+)/g)].map(([, address]) => address)
  expect(probed).toEqual(['/readyz'])
})

it.each(
  [
    JSON.parse(parseInstructions(read('Dockerfile')).find(({ name }) => name === 'CMD')!.rest) as string[],
    ...Object.values(compose.services).flatMap(({ build, command }) => (build ? [command] : [])),
    ...resources.flatMap(({ spec }) => spec.template?.spec.containers.map(({ args }) => args) ?? []),
  ].map((args) => args.join(' ').replace('${SCHOOL_HOST:?}', 'school.example')),
)('the command accepts: %s', async (line) => {
  const program = makeProgram(() => {})
  let hasRun = false
  for (const command of program.commands) command.action(() => void (hasRun = true))
  await program.parseAsync(line.split(' '), { from: 'user' })
  expect(hasRun).toBe(true)
})
