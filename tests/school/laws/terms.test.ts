import { describe, expect, it } from 'vitest'
import { whyNoPostgres } from '../../../tools/school/postgres.ts'
import { Campus } from './campus.ts'
import { checkTerm } from './check-term.ts'
import { checkRandomTerms } from './random-terms.ts'
import { REGRESSIONS } from './regressions.ts'
import { Tally } from './tally.ts'

/** docs/contributing/TESTING.md describes these. */
const { LAW_TERMS = 60, LAW_SEED = 1, LAW_DATABASE } = process.env

const DATABASES = { embedded: 'the embedded database', server: 'a server (needs PostgreSQL)' }
if (LAW_DATABASE !== undefined && !(LAW_DATABASE in DATABASES))
  throw new Error(`LAW_DATABASE is "${LAW_DATABASE}". Set it to embedded or server.`)

for (const database of (LAW_DATABASE ? [LAW_DATABASE] : Object.keys(DATABASES)) as (keyof typeof DATABASES)[])
  describe.skipIf(database === 'server' && whyNoPostgres())(`on ${DATABASES[database]}`, () => {
    const campus = new Campus(database)

    it.each(Object.entries(REGRESSIONS))('%s', (_name, term) => checkTerm(campus, term, new Tally()))

    it(
      '[SC158] [SC159] [SC160] [SC161] [SC162] [SC163] [SC164] random terms keep the laws',
      { timeout: 0 },
      async () => {
        const tally = await checkRandomTerms(campus, Number(LAW_TERMS), Number(LAW_SEED))
        process.stdout.write(`${tally}\n`)
        expect(tally.unused, 'the laws and steps that no term has used').toEqual([])
      },
    )
  })
