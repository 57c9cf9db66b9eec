import { splitAt } from '../arguments.ts'
import { editObject } from '../edit-object.ts'
import { ALL, FILES, SELECTOR, type Command } from '../command.ts'
import { Failure } from '../failure.ts'
import { fullName, requireStoredObject } from '../resources.ts'
import { CHANGE_CAUSE } from '../revisions.ts'
import { chosenItems } from '../targets.ts'
import { splitPairs } from './set.ts'

const tagging = (name: 'label' | 'annotate', noun: 'label' | 'annotation', example: string): Command => ({
  name,
  summary: `Set or remove ${noun}s`,
  usage: 'TYPE/NAME KEY=VALUE... KEY-...',
  examples: [example],
  flags: [{ name: 'overwrite', type: 'switch', help: `Allows changing an existing ${noun}.` }, ...FILES, SELECTOR, ALL],
  run(session, args) {
    const { names, pairs } = splitPairs(args.words, noun)
    if (pairs.length === 0) throw new Failure(`at least one ${noun} update is required`)
    session.each(chosenItems(session, args, names), (item) => {
      const before = item.metadata[`${noun}s`] ?? {}
      const tags = new Map(Object.entries(before))
      for (const [key, value] of pairs.map((pair) => splitAt(pair, '='))) {
        const old = tags.get(key) ?? value
        if (old !== value && key !== CHANGE_CAUSE && !args.on('overwrite'))
          throw new Failure(
            name === 'label'
              ? `'${key}' already has a value (${old}), and --overwrite is false`
              : `--overwrite is false but found the following declared annotation(s): '${key}' already has a value (${old})`,
          )
        if (value === undefined) tags.delete(key.slice(0, -1))
        else tags.set(key, value)
      }
      const changed = editObject(session.cluster, requireStoredObject(item), ({ metadata }) => {
        metadata[`${noun}s`] = tags.size > 0 ? Object.fromEntries(tags) : undefined
      })
      const labelled = !changed ? 'not labeled' : tags.size < Object.keys(before).length ? 'unlabeled' : 'labeled'
      session.print(`${fullName(item)} ${name === 'label' ? labelled : 'annotated'}`)
    })
  },
})

export const tagCommands: Command[] = [
  tagging('label', 'label', 'pod/orders-5d8f7c6b9-x2x4z app-'),
  tagging('annotate', 'annotation', "deployment/orders kubernetes.io/change-cause='Ship v2'"),
]
