import type { Layer } from '../../../shared/stores/contract.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import { readOptions } from '../../../../shell/utilities/options.ts'
import type { LabAccess } from './lab-access.ts'

export const DOCKER_USAGE = 'docker build [-t NAME] FOLDER | docker history NAME'

/** [P32] Shows what Docker would build. The lab's services do not depend on it. */
export async function docker(lab: LabAccess, [command, ...args]: readonly string[]): Promise<void> {
  if (command === 'build') return build(lab, args)
  if (command === 'history') return history(lab, args)
  throw new Failure(`A lab has two Docker commands: ${DOCKER_USAGE}. For containers, use up, ps, logs and kill`)
}

const tagged = (name: string): string => (/:[^/]*$/.test(name) ? name : `${name}:latest`)

async function build(lab: LabAccess, args: readonly string[]): Promise<void> {
  const { has, values, operands: words } = readOptions({ name: 'docker build', args: [...args] }, 't|tag= no-cache')
  if (words.length !== 1) throw new Failure('docker build needs one folder, as in: docker build -t orders ./orders')
  const image = await lab.buildImage(words[0]!)
  if (image.problems.length > 0)
    throw new Failure(
      image.problems.map(({ file, line, message, help }) => `ERROR: ${file}:${line}: ${message}. ${help}`).join('\n'),
    )
  const { images, cache } = lab.docker
  const names = values('t').map(tagged)
  const isCached = (key: string): boolean => cache.has(key) && !has('no-cache')
  const steps = image.steps.map(({ title, key }) => `=> ${isCached(key) ? 'CACHED ' : ''}${title}`)
  lab.say('out', [...steps, ...names.map((name) => `=> naming to ${name}`)].join('\n'))
  for (const { key } of image.steps) cache.add(key)
  for (const name of names) images.set(name, image)
}

function history(lab: LabAccess, args: readonly string[]): void {
  // Nothing is truncated anyway.
  const { operands: words } = readOptions({ name: 'docker history', args: [...args] }, 'no-trunc')
  if (words.length !== 1) throw new Failure('docker history needs the name of one image')
  const name = tagged(words[0]!)
  const image = lab.docker.images.get(name)
  if (!image) throw new Failure(`No such image: ${name}. Build it first: docker build -t ${words[0]} FOLDER`)
  lab.say('out', ['CREATED BY', ...image.layers.toReversed().flatMap(linesOf), `(${image.base})`].join('\n'))
}

/** Docker shows a layer's size. A lab does not know that, and lists the project's files instead. */
const linesOf = ({ createdBy, files, deleted }: Layer): string[] => [
  createdBy,
  ...Object.keys(files).map((path) => `    + ${path}`),
  ...deleted.map((path) => `    - ${path}`),
]
