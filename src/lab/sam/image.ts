import type { LabService } from '../../contract/lab.ts'
import { asText, reportField, type Field } from '../yaml/fields.ts'
import { readService } from '../compose/service.ts'
import type { Tree } from '../yaml/tree.ts'
import { getScalarText } from './intrinsics.ts'
import { readMapEntries, readNestedSettings } from './properties.ts'
import type { Resource, Template } from './template.ts'

/**
 * A function whose image `sam build` makes from a Dockerfile: it is read as if a Compose file built it. Source:
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-using-build.html#build-container-image
 */
export function readImageFunction(
  { id, metadata }: Resource,
  place: Field,
  config: Field | undefined,
  { files, scope: { problems } }: Template,
): LabService | null {
  const given = readMapEntries(metadata && { ...place, key: `Resources.${id}.Metadata`, value: metadata })
  const [context, dockerfile] = ['DockerContext', 'Dockerfile'].map((name) => given.get(name))
  if (!dockerfile)
    return reportField(
      place,
      `the image of \`${id}\` is not in the project`,
      'Name its Dockerfile: Metadata: {DockerContext: ./hello, Dockerfile: Dockerfile}',
    )
  const at = { line: dockerfile.line, from: dockerfile.from }
  const map = (entries: [string, Tree | undefined][]): Tree => ({
    kind: 'map',
    ...at,
    entries: new Map(entries.flatMap(([name, value]) => (value ? [[name, { ...at, value }] as const] : []))),
  })
  const settings = readNestedSettings(config)
  const folder: Tree = { kind: 'scalar', ...at, value: context ? asText(context, './hello') : '.' }
  const service = map([
    [
      'build',
      map([
        ['context', folder],
        ['dockerfile', { kind: 'scalar', ...at, value: getScalarText(dockerfile.value) ?? 'Dockerfile' }],
      ]),
    ],
    ['command', settings.get('Command')?.value],
    ['entrypoint', settings.get('EntryPoint')?.value],
    ['working_dir', settings.get('WorkingDirectory')?.value],
  ])
  const read = readService(
    { key: `services.${id}`, ...at, value: service, problems },
    { files, dotEnv: {}, stores: { secrets: new Map(), configs: new Map() } },
  )
  if (!read) return null
  return read.service.function
    ? read.service
    : reportField(
        dockerfile,
        `the image of \`${id}\` is not one of AWS for functions in Python`,
        'Begin its Dockerfile with FROM public.ecr.aws/lambda/python:3.14',
      )
}
