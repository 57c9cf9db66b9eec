import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { commandReference } from './commands.ts'
import { referencePage } from './page.ts'
import { contentSchema } from './schema.ts'
import { specIndex } from './spec.ts'

/** Files generated from the commands, the content files' schemas and the spec. A test fails if one is outdated. */
export const GENERATED: Record<string, () => string> = {
  'docs/CLI.md': commandReference,
  'docs/SPEC.md': specIndex,
  'docs/teaching/REFERENCE.md': referencePage,
  'public/schema.json': () => `${JSON.stringify(contentSchema(), null, 2)}\n`,
}

if (import.meta.main) for (const [file, make] of Object.entries(GENERATED)) writeFileSync(path.join(ROOT, file), make())
