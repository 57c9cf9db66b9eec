import path from 'node:path'
import { FILES, PROGRAM } from '../../src/servers/postgres/image.ts'
import { hashSources, type Step } from '../steps.ts'
import { OPTIONAL } from './manifest.ts'

export const postgresStep = (): Step => ({
  name: 'PostgreSQL',
  inputs: hashSources('tools/sandbox/make-postgres.ts'),
  outputs: [PROGRAM, FILES].map((name) => path.join(OPTIONAL, name)),
  // Imported here because the server is slow to load, and most set-ups have nothing to do.
  run: async (progress) => (await import('./make-postgres.ts')).makePostgres(progress),
})
