import { imageProblem } from '../images/supported.ts'
import type { Field } from '../yaml/fields.ts'
import { getMapEntry, getServiceName } from './profiles.ts'

/** Gives a service whose `image` another service builds the `build` of that service. */
export function withSharedImages(services: readonly Field[]): Field[] {
  const builders = services.filter((service) => getMapEntry(service, 'build'))
  return services.map((service) => {
    const image = imageOf(service)
    if (service.value.kind !== 'map' || image === undefined || getMapEntry(service, 'build')) return service
    const builder =
      builders.find((other) => imageOf(other) === image) ?? builders.find((other) => isNamedAfter(image, other))
    const build = builder && getMapEntry(builder, 'build')
    if (!build) return service
    return { ...service, value: { ...service.value, entries: new Map(service.value.entries).set('build', build) } }
  })
}

function imageOf(service: Field): string | undefined {
  const image = getMapEntry(service, 'image')?.value
  return image?.kind === 'scalar' ? String(image.value).replace(/:latest$/, '') : undefined
}

/** Without `image`, Compose names what it builds PROJECT-SERVICE, and formerly PROJECT_SERVICE. */
const isNamedAfter = (image: string, builder: Field): boolean =>
  imageOf(builder) === undefined &&
  !/[/:]/.test(image) &&
  ['-', '_'].some((joint) => image.endsWith(joint + getServiceName(builder))) &&
  imageProblem(image) !== null
