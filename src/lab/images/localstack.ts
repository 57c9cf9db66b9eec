import type { Field } from '../yaml/fields.ts'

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
