import { randomUUID } from 'node:crypto'
import { fromKysely, PgBoss, type JobInsert, type Queue as QueueOptions, type SendOptions } from 'pg-boss'
import type { Logger } from 'pino'
import type { Database } from './database/database.ts'
import type { Db } from './database/tables.ts'

/** The data of each kind of job. A job may run more than once, so its handler has to be idempotent. */
export interface Jobs {
  /** With `regrade`, the result goes into that preview. */
  grade: { submission: string; regrade?: string }
  prove: { upload: string }
  defence: { sitting: string; task: 'draw' | 'replay' }
  passback: { column: string; user: string }
  /** Where a platform lists the columns of a class's course. */
  columns: { classId: string; platform: string; url: string; scope: string }
  /** One that a restored backup may lack. */
  deletion: { id: string; account: string; isErasure: boolean }
}

/** A job whose worker has died returns to its queue once its heartbeat is overdue. */
const QUEUES: Record<keyof Jobs, Omit<QueueOptions, 'name'>> = {
  grade: { heartbeatSeconds: 15, expireInSeconds: 2 * 3600, retryLimit: 20, retryDelay: 2 },
  prove: { heartbeatSeconds: 15, expireInSeconds: 3600, retryLimit: 20, retryDelay: 2 },
  defence: { heartbeatSeconds: 15, expireInSeconds: 2 * 3600, retryLimit: 20, retryDelay: 2 },
  passback: { heartbeatSeconds: 15, retryLimit: 30, retryDelay: 10, retryBackoff: true, retryDelayMax: 3600 },
  columns: { policy: 'short', heartbeatSeconds: 15, retryLimit: 2, retryDelay: 60 },
  deletion: { heartbeatSeconds: 15, retryLimit: 20 },
}

export interface Queue {
  boss: PgBoss
  /** Adds a job in the transaction `db`, so that it exists exactly if the transaction commits. */
  send<Name extends keyof Jobs>(db: Db, name: Name, data: Jobs[Name], options?: SendOptions): Promise<void>
  /** Likewise for many jobs, in one statement. */
  sendAll<Name extends keyof Jobs>(db: Db, name: Name, jobs: JobInsert<Jobs[Name]>[]): Promise<void>
}

export async function openQueue({ forQueue }: Database, log: Logger): Promise<Queue> {
  const boss = new PgBoss({ ...forQueue, schedule: false, superviseIntervalSeconds: 5, monitorIntervalSeconds: 5 })
  boss.on('error', (err) => log.error({ err }, 'the queue failed'))
  // [SC67] Of several first starts at once, one may find that another has just created the queue's tables.
  await boss.start({ attempts: 3 })
  for (const [name, options] of Object.entries(QUEUES)) {
    await boss.createQueue(name, options)
    // This caches the queue's settings. To look them up later, `send` would need a second connection.
    await boss.findJobs(name, { id: randomUUID() })
  }
  return {
    boss,
    send: async (db, name, data, options) => void (await boss.send(name, data, { ...options, db: fromKysely(db) })),
    async sendAll(db, name, jobs) {
      if (jobs.length > 0) await boss.insert(name, jobs, { db: fromKysely(db) })
    },
  }
}
