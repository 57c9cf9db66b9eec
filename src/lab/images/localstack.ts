import { awsServices, describeLackingAws } from '../../contract/aws.ts'
import type { Variables } from '../compose/interpolate.ts'
import { note, type Field } from '../yaml/fields.ts'

/**
 * LocalStack's own Compose file publishes ports of services that a lab does not have, and gives it this machine's
 * Docker.
 */
const WITHOUT_EFFECT = /:4510-4559|\/docker\.sock$/

export function dropEmulatorSettings(fields: Map<string, Field>): void {
  for (const name of ['ports', 'volumes']) {
    const field = fields.get(name)
    if (field?.value.kind !== 'list') continue
    const items = field.value.items.filter(
      (item) => !(item.kind === 'scalar' && WITHOUT_EFFECT.test(String(item.value))),
    )
    fields.set(name, { ...field, value: { ...field.value, items } })
  }
}

/** [P42] Names the services that LocalStack is asked for and a lab lacks, and a command, which its image ignores. */
export function noteEmulatorGaps(
  service: Field,
  fields: Map<string, Field>,
  image: string,
  { SERVICES = '', LOCALSTACK_SERVICES = SERVICES }: Variables,
): void {
  for (const name of new Set(LOCALSTACK_SERVICES.toLowerCase().match(/[a-z][\w-]*/g))) {
    if ((awsServices as readonly string[]).includes(name)) continue
    const { message, help } = describeLackingAws(name)
    note(fields.get('environment') ?? service, `SERVICES names ${name}. ${message}. ${help}`)
  }
  const command = fields.get('command')
  if (command && image.includes('localstack'))
    note(command, 'this image starts LocalStack whatever its `command` says. For a job, write `entrypoint` instead')
}
