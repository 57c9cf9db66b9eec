import type { FunctionSettings } from '../../contract/functions.ts'
import type { LabService } from '../../contract/lab.ts'
import { asInteger, asText, reportField, type Field } from '../yaml/fields.ts'
import { INVOKE_PORT, TASK_ROOT } from '../functions/lambda-image.ts'
import { sumIncludedBytes } from '../functions/package-size.ts'
import { readPlatformSettings, readSimulationSettings } from '../functions/platform.ts'
import { olderPython, SANDBOX_PYTHON } from '../images/supported.ts'
import { checkHandler, codeFolder, readFunctionContents } from './code.ts'
import { readCors } from './cors.ts'
import { readImageFunction } from './image.ts'
import { getScalarText } from './intrinsics.ts'
import { ACCOUNT, REGION } from './names.ts'
import { readResourceProperties, readNestedSettings } from './properties.ts'
import type { Resource, Template } from './template.ts'

export interface ReadFunction {
  service: LabService
  place: Field
  events: ReadonlyMap<string, Field>
  hasUrl: boolean
}

type FunctionResource = Resource & { type: 'AWS::Serverless::Function' | 'AWS::Lambda::Function' }
export const isFunction = (resource: Resource): resource is FunctionResource =>
  resource.type === 'AWS::Serverless::Function' || resource.type === 'AWS::Lambda::Function'

/** The image of AWS in which a function runs. */
const IMAGE = `public.ecr.aws/lambda/python:${SANDBOX_PYTHON}`

/** Reads a function. null after a problem, and for one in another language, which a note names. */
export function readFunction(resource: FunctionResource, template: Template): ReadFunction | null {
  const {
    id,
    type,
    line,
    properties: { from },
  } = resource
  const fields = readResourceProperties(type, resource, template.scope)
  const place: Field = { key: `Resources.${id}`, line, from, value: resource.properties, problems: template.problems }
  const isImage = fields.has('ImageUri') || getScalarText(fields.get('PackageType')?.value) === 'Image'
  const simulation = readSimulationSettings(
    readNestedSettings(resource.metadata && { ...place, key: `${place.key}.Metadata`, value: resource.metadata }),
  )
  const program = isImage
    ? readImageFunction(resource, place, fields.get('ImageConfig'), template)
    : fromCode(id, place, fields, template, simulation.modelled === undefined)
  if (!program) return null
  const provisioned = fields.get('ProvisionedConcurrencyConfig')
  if (provisioned && !resource.properties.entries.has('AutoPublishAlias'))
    reportField(
      provisioned,
      'SAM refuses `ProvisionedConcurrencyConfig` without an alias',
      'Add AutoPublishAlias: live',
    )
  const name = getScalarText(fields.get('FunctionName')?.value) ?? id
  const url = fields.get('FunctionUrlConfig')
  const cors = url && readCors(readNestedSettings(url).get('Cors'))
  return {
    place,
    events: readNestedSettings(fields.get('Events')),
    hasUrl: url !== undefined,
    service: {
      ...program,
      name,
      broker: 'lambda',
      function: { ...program.function!, ...settingsOf(fields), ...simulation, ...(cors ? { url: { cors } } : {}) },
      environment: { ...program.environment, ...environmentOf(fields.get('Environment'), name) },
      ...(name === id ? {} : { aliases: [{ name: id }] }),
    },
  }
}

/** A function that is a folder, or a text in the template. `runs`: its code is needed. */
function fromCode(
  id: string,
  place: Field,
  fields: ReadonlyMap<string, Field>,
  template: Template,
  runs: boolean,
): LabService | null {
  const [runtime, handler] = [fields.get('Runtime'), fields.get('Handler')]
  const python = runtime && asText(runtime, 'python3.14')
  if (!runtime || !handler)
    return reportField(
      place,
      `\`${id}\` has no ${runtime ? 'Handler' : 'Runtime'}`,
      'For example: Handler: app.lambda_handler, Runtime: python3.14',
    )
  if (!python) return null
  if (!python.startsWith('python3.')) {
    template.problems.notes.add(
      `${runtime.from.file}:${runtime.line}: \`${id}\` is left out, because a lab runs no ${python}`,
    )
    return null
  }
  if (runs && python !== `python${SANDBOX_PYTHON}`)
    template.problems.notes.add(
      `${runtime.from.file}: functions for ${python} run on Python ${SANDBOX_PYTHON} in a lab`,
    )
  const code = codeOf(fields, template)
  if (code === null) return null
  if (!code.written && runs) checkHandler(handler, code.folder, template)
  const name = getScalarText(handler.value) ?? ''
  return {
    name: id,
    context: code.folder,
    image: IMAGE,
    command: [name],
    function: {
      cloud: 'aws',
      handler: name,
      runtime: python,
      memoryMb: 128,
      timeoutMs: 3000,
      packageBytes: code.bytes,
    },
    environment: {},
    ports: [INVOKE_PORT],
    published: [],
    dependsOn: [],
    healthcheck: null,
    replicas: 1,
    networks: ['default'],
    cwd: TASK_ROOT,
    ...readFunctionContents(id, code.folder, fields.get('Layers'), template),
    ...olderPython(python),
    ...(code.written ? { written: code.written, copies: [] } : {}),
  }
}

/** Where its code is: a folder, or the text in the template itself, which Lambda writes into index.py. */
function codeOf(
  fields: ReadonlyMap<string, Field>,
  template: Template,
): { folder: string; bytes: number; written?: Record<string, string> } | null {
  const code = fields.get('Code')
  const inline = fields.get('InlineCode') ?? readNestedSettings(code).get('ZipFile')
  const text = inline && asText(inline, '"def handler(event, context): ..."')
  if (text !== undefined && text !== null)
    return { folder: '', bytes: text.length, written: { [`${TASK_ROOT}/index.py`]: text } }
  if (code?.value.kind === 'map' || fields.get('CodeUri')?.value.kind === 'map')
    return reportField(
      code ?? fields.get('CodeUri')!,
      'a lab does not fetch code from S3',
      'Name the folder with the code: CodeUri: hello_world/',
    )
  const folder = codeFolder(code ?? fields.get('CodeUri'), template)
  return folder === null
    ? null
    : { folder, bytes: sumIncludedBytes(template.files, (path) => folder === '' || path.startsWith(`${folder}/`)) }
}

/** Source of the defaults and limits: https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html */
function settingsOf(
  fields: ReadonlyMap<string, Field>,
): Partial<FunctionSettings> & Pick<FunctionSettings, 'memoryMb' | 'timeoutMs'> {
  const number = (field: Field | undefined, least: number, most: number): number | undefined =>
    (field && asInteger(field, least, most)) ?? undefined
  const processor = fields.get('Architectures')?.value
  return {
    plan: processor?.kind === 'list' && getScalarText(processor.items[0]) === 'arm64' ? 'arm64' : 'x86_64',
    memoryMb: number(fields.get('MemorySize'), 128, 10_240) ?? 128,
    timeoutMs: 1000 * (number(fields.get('Timeout'), 1, 900) ?? 3),
    ...readPlatformSettings(fields),
  }
}

/** An address of an API on AWS leads to the same API in the lab. */
const API_ADDRESS = new RegExp(`https://(\\w+)\\.execute-api\\.${REGION}\\.amazonaws\\.com`, 'g')

function environmentOf(field: Field | undefined, name: string): Record<string, string> {
  const variables = [...readNestedSettings(readNestedSettings(field).get('Variables'))].flatMap(([variable, value]) => {
    const text = getScalarText(value.value)
    if (text === undefined) reportField(value, `\`${variable}\` must be text`, 'For example: LOG_LEVEL: INFO')
    return text === undefined ? [] : [[variable, text.replace(API_ADDRESS, 'http://$1:3000')] as const]
  })
  return {
    AWS_REGION: REGION,
    AWS_DEFAULT_REGION: REGION,
    AWS_ACCOUNT_ID: ACCOUNT,
    AWS_LAMBDA_FUNCTION_NAME: name,
    ...Object.fromEntries(variables),
  }
}
