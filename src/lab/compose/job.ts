import { HOME, listMountRules } from '../../contract/container.ts'
import { baseName } from '../../shell/system/disk.ts'
import { getMissingCommandAdvice } from '../../shell/utilities/missing-commands.ts'
import type { Image } from '../dockerfile/image.ts'
import { isJob } from '../images/jobs.ts'
import { joinContainerPath } from '../paths.ts'
import { createProblems } from '../problems.ts'
import { asText, note, type Field } from '../yaml/fields.ts'
import type { LabFiles } from './compose-files.ts'
import { readWords, type Program } from './entrypoint.ts'
import { readServiceEnvironment } from './environment.ts'
import type { Variables } from './interpolate.ts'
import { readSecretsAndConfigs, type SecretsAndConfigs } from './secrets.ts'
import { readVolumes } from './volumes.ts'

/** The problems of these fields are reported when the service is read. */
const withoutReports = (fields: ReadonlyMap<string, Field>): Map<string, Field> =>
  new Map([...fields].map(([key, field]) => [key, { ...field, problems: createProblems(field.from.file) }]))

/** A job's script is often a config. */
export const peekAtConfigs = (fields: ReadonlyMap<string, Field>, stores: SecretsAndConfigs): Record<string, string> =>
  readSecretsAndConfigs(withoutReports(fields), stores, '/')

/** [P41] Whether a service runs a job in the image of a server. `built`: what its Dockerfile adds to that image. */
export function runsJob(
  image: string,
  built: Image | null,
  fields: ReadonlyMap<string, Field>,
  { files, dotEnv, stores }: { files: LabFiles; dotEnv: Variables; stores: SecretsAndConfigs },
): boolean {
  const quiet = withoutReports(fields)
  const get = (key: string): Field | undefined => quiet.get(key)
  const [entrypoint, command, volumes, folder] = ['entrypoint', 'command', 'volumes', 'working_dir'].map(get)
  const start = {
    entrypoint: entrypoint ? readWords(entrypoint) : (built?.entrypoint ?? null),
    command: command ? readWords(command) : entrypoint ? [] : (built?.command ?? []),
    hasPorts: fields.has('ports') || fields.has('expose'),
  }
  const mounted = volumes ? readVolumes(volumes, files).map(({ volume }) => volume) : []
  return isJob(image, start, {
    files,
    copies: [...(built?.copies ?? []), ...listMountRules(mounted)],
    written: { ...built?.written, ...peekAtConfigs(fields, stores) },
    folders: built?.folders ?? [],
    environment: {
      ...built?.environment,
      ...readServiceEnvironment(get('environment'), get('env_file'), files, dotEnv),
    },
    cwd: joinContainerPath(built?.cwd ?? '/', (folder && asText(folder, HOME)) ?? '.'),
    image: 'debian',
  })
}

/** Names the programs of a job that a lab lacks. In Python's image, an unfamiliar name would be that of a package. */
export function noteLackingTools(service: Field, { command, programs }: Program): void {
  const names = (programs?.map(({ argv }) => argv) ?? [command]).map(([program = '']) => baseName(program))
  for (const name of new Set(names))
    if (!/^(python[\d.]*|pip3?|aws|awslocal|.*\.py|)$/.test(name) && getMissingCommandAdvice(name) === null)
      note(service, `a lab has no \`${name}\`, even if this image has. Write this step as a Python script`)
}
