import { PGliteDialect, PostgresAdapter, type DialectAdapter, type Driver } from 'kysely'

/**
 * Lets queries wait in PGlite's own queue. Kysely's would let only one of them in at a time, so none could share a flush,
 * and its cost grows with the square of its length.
 */
export class EmbeddedDialect extends PGliteDialect {
  override createAdapter(): DialectAdapter {
    return new PostgresAdapter()
  }

  override createDriver(): Driver {
    // Each driver has one connection, which keeps the state of one transaction.
    const acquireConnection = async () => {
      const own = super.createDriver()
      await own.init()
      return own.acquireConnection()
    }
    return Object.assign(super.createDriver(), { acquireConnection })
  }
}
