import { isRecord } from '../../../../lib/is-record.ts'
import { jsonPatch, PatchError } from '../../../../lab/kubernetes/json-patch.ts'
import { parseYaml, plainValue } from '../../../../lab/yaml/parse.ts'
import { update } from '../../api-server.ts'
import { threeWayMerge } from '../../three-way-merge.ts'
import { FILES, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { decodeObject } from '../manifest-files.ts'
import { fullName, requireStoredObject } from '../resources.ts'
import { chosenItems } from '../targets.ts'

const PATCHERS = new Map<string, (live: unknown, patch: unknown) => unknown>([
  ['strategic', (live, patch) => threeWayMerge(live, {}, patch)],
  ['merge', mergePatch],
  ['json', patchedAsJson],
])

export const patchCommand: Command = {
  name: 'patch',
  summary: 'Change some fields of an object',
  usage: 'TYPE/NAME -p PATCH',
  examples: [`service/orders -p '{"spec": {"selector": {"version": "v2"}}}'`],
  flags: [
    { name: 'patch', short: 'p', type: 'text', help: 'The patch, in JSON or YAML.' },
    { name: 'type', type: 'text', help: 'strategic (the default), merge, or json.' },
    ...FILES,
  ],
  run(session, args) {
    const [text, type = 'strategic'] = [args.text('patch'), args.text('type')]
    if (!text) throw new Failure('must specify --patch or --patch-file containing the contents of the patch')
    const patcher = PATCHERS.get(type)
    if (!patcher) throw new Failure(`--type must be one of [json merge strategic], not ${quoted(type)}`)
    const yaml = parseYaml(text)
    const patch = yaml.mistakes.length > 0 ? null : plainValue(yaml)
    if (yaml.mistakes[0]) throw new Failure(`unable to parse ${quoted(text)}: ${yaml.mistakes[0].message}`)
    session.each(chosenItems(session, args), (item) => {
      const { name, labels, annotations } = item.metadata
      const live = JSON.stringify({
        ...requireStoredObject(item),
        metadata: { name, labels, annotations },
        status: undefined,
      })
      const next = decodeObject(session, patcher(JSON.parse(live), patch))
      if (next.kind !== item.kind || next.metadata.name !== name)
        throw new Failure('a patch cannot change the kind or the name of an object')
      session.print(`${fullName(item)} patched${update(session.cluster, next) ? '' : ' (no change)'}`)
    })
  },
}

/** RFC 7386. */
function mergePatch(live: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch
  const merged = new Map(Object.entries(isRecord(live) ? live : {}))
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key)
    else merged.set(key, mergePatch(merged.get(key), value))
  }
  return Object.fromEntries(merged)
}

function patchedAsJson(live: unknown, patch: unknown): unknown {
  try {
    return jsonPatch(live, patch)
  } catch (error) {
    throw error instanceof PatchError ? new Failure(error.message) : error
  }
}
