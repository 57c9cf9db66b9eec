import type { FunctionSettings } from '../../contract/functions.ts'
import { containerPath, listMountRules } from '../../contract/container.ts'
import type { CopyRule, LabService, Volume } from '../../contract/lab.ts'
import { asText, reportField, type Field } from '../yaml/fields.ts'
import type { Image } from '../dockerfile/image.ts'
import type { Variables } from '../compose/interpolate.ts'
import { joinContainerPath } from '../paths.ts'
import { readWords } from '../compose/entrypoint.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { TASK_ROOT } from './lambda-image.ts'
import { sumIncludedBytes } from './package-size.ts'
import { readExtension } from './platform.ts'

/**
 * What the emulator assumes where nothing is set. Source: https://github.com/aws/aws-lambda-runtime-interface-emulator
 */
const [MEMORY_MB, TIMEOUT_S] = [3008, 300]
const MB = 1024 * 1024

interface Given {
  image: string
  built: Image | null
  environment: Variables
  memory: number | undefined
  volumes: readonly Volume[]
  files: LabFiles
}

/** Reads a service with one of these images: its command is the handler. */
export function readLambda(
  service: Field,
  fields: Map<string, Field>,
  { image, built, environment, memory, volumes, files }: Given,
): Pick<LabService, 'command' | 'cwd' | 'copies' | 'function'> {
  const [command, entrypoint, workingDir] = [fields.get('command'), fields.get('entrypoint'), fields.get('working_dir')]
  // An entrypoint may repeat the image's own start: aws-lambda-rie python -m awslambdaric app.handler
  const words = command
    ? readWords(command)
    : entrypoint
      ? readWords(entrypoint)
      : (built?.command ?? built?.entrypoint ?? [])
  const handler = words.at(-1) ?? ''
  const extension = readExtension(service)
  if (handler === '' && !extension.modelled)
    reportField(
      command ?? service,
      'the function has no handler',
      'Name the file and the function in it: command: app.handler for `def handler(event, context)` in app.py.',
    )
  const place = fields.get('environment') ?? service
  const base = built?.cwd ?? TASK_ROOT
  const version = /python:(3\.\d+)/.exec(image)?.[1]
  const mounted = listMountRules(volumes)
  const inContainer: CopyRule[] = [...(built?.copies ?? []), ...mounted]
  return {
    command: [handler],
    cwd: workingDir ? joinContainerPath(base, asText(workingDir, TASK_ROOT) ?? '.') : base,
    copies: built?.copies ?? [],
    function: {
      cloud: 'aws',
      handler,
      packageBytes: sumIncludedBytes(files, (path) =>
        inContainer.some((copied) => containerPath(copied, path) !== null),
      ),
      ...(version === undefined ? {} : { runtime: `python${version}` }),
      memoryMb:
        numberIn(place, environment, 'AWS_LAMBDA_FUNCTION_MEMORY_SIZE', [128, 10_240], 'megabytes') ??
        (memory === undefined ? MEMORY_MB : Math.max(1, Math.floor(memory / MB))),
      timeoutMs: 1000 * (numberIn(place, environment, 'AWS_LAMBDA_FUNCTION_TIMEOUT', [1, 900], 'seconds') ?? TIMEOUT_S),
      ...extension,
    } satisfies FunctionSettings,
  }
}

function numberIn(
  place: Field,
  environment: Variables,
  name: string,
  [least, most]: [number, number],
  unit: string,
): number | undefined {
  const text = environment[name]?.trim()
  if (!text) return undefined
  const value = /^\d+$/.test(text) ? Number(text) : NaN
  if (value >= least && value <= most) return value
  reportField(
    place,
    `${name} is "${text}"`,
    `Write a whole number of ${unit} from ${least} to ${most}, as AWS requires.`,
  )
  return undefined
}
