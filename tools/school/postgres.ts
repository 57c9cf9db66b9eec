import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Client } from 'pg'
import { postgres } from '../conformance/servers/postgres.ts'

/** Says why this machine cannot run PostgreSQL; undefined if it can. */
export function whyNoPostgres(): string | undefined {
  const found = postgres.prepare(() => {})
  return 'missing' in found ? found.missing : undefined
}

export interface TemporaryPostgres {
  url: string
  /** Kills it, and starts it again. */
  crash(): Promise<void>
  end(): Promise<void>
}

/** Starts the machine's PostgreSQL in a temporary folder. It flushes every commit, as a school's would. */
export async function temporaryPostgres(): Promise<TemporaryPostgres> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'school-postgres-'))
  // The server may run as another user.
  fs.chmodSync(folder, 0o755)
  const environment = { POSTGRES_USER: 'school', POSTGRES_PASSWORD: 'sesame' }
  const [running] = await postgres.start([{ name: 'db', command: ['-c', 'fsync=on'], environment }], folder)
  const url = `postgres://school:sesame@${running!.address}/school`
  await untilStarted(url)
  return {
    url,
    crash: () => running!.crash().then(() => running!.restart()),
    async end() {
      await running!.end()
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}

const CANNOT_CONNECT_NOW = '57P03'

/** PostgreSQL opens its port before it lets anybody in. */
async function untilStarted(url: string): Promise<void> {
  for (;;) {
    const client = new Client(url)
    try {
      await client.connect()
      return await client.end()
    } catch (error) {
      if ((error as { code?: string }).code !== CANNOT_CONNECT_NOW) throw error
      await pause(50)
    }
  }
}
