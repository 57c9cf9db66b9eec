import fs from 'node:fs'
import path from 'node:path'
import { it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { pin, section } from './pin.ts'
import { linesOf } from './read/shape.ts'
import { callsOf, shapesOfTypes } from './read/types.ts'

it('the commands keep the fields that they print with --json', async () => {
  const printed = callsOf('printJson', fs.globSync('src/cli/commands/*.ts', { cwd: ROOT }).sort(), {
    named: { event: ['src/contract/events.ts', 'LabEvent'], command: ['src/contract/commands.ts', 'WorldCommand'] },
  })
  // `chaos` prints the same text that it writes into its journal.
  const { journal } = shapesOfTypes({ journal: ['src/checks/chaos/journal.ts', 'Journal'] })
  await pin('json-output', [
    ...section('chaos', linesOf('json', journal!)),
    ...printed.flatMap(({ file, shape }) => section(path.basename(file, '.ts'), linesOf('json', shape))),
  ])
})
