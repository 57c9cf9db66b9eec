import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { sql } from 'kysely'
import { pino } from 'pino'
import { expect, it, onTestFinished } from 'vitest'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { folder } from '../cli/faultline.ts'
import { cloneDatabase } from './template.ts'

/** Every row has this id, in its own table. */
const ID = `'${randomUUID()}'::uuid`

/** The scores are named after what the platform has. */
const OF_RELEASE_1_1 = [
  `insert into users (id, name, created_at) values (${ID}, 'Learner One', '2027-01-01')`,
  `insert into classes (id, name, created_at) values (${ID}, 'A class', '2027-01-01')`,
  `insert into lti_platforms (id, site, issuer, client_id, deployments, auth_url, token_url, keys_url)
    values (${ID}, '', '', '', '', '', '', '')`,
  `insert into lti_columns (class_id, platform_id, lesson, url)
    select ${ID}, ${ID}, name, name from unnest(array['11/11', '11.5/11', '9/11', 'nothing']) name`,
  `insert into lti_scores (column_id, user_id, state, sent)
    select id, ${ID}, 'sent', nullif(lesson, 'nothing') from lti_columns`,
  `insert into decisions (class_id, user_id, lesson, points, at)
    values (${ID}, ${ID}, 'part/before', 1, '2027-01-02'), (${ID}, ${ID}, 'part/after', 1, '2027-01-04')`,
  `insert into badge_statuses (id, status_index) values (${ID}, 1)`,
  `insert into badges (id, class_id, user_id, achievement, title, issued_at)
    values (${ID}, ${ID}, ${ID}, 'part', 'Part', '2027-01-03')`,
]

it('[SC166] [SC168] [SC171] the upgrade revisits bonuses and missing scores, and dates a badge’s lessons', async () => {
  const { dir, remove } = folder({})
  const database = await openDatabase(await cloneDatabase(path.join(dir, 'data'), 'empty'), pino({ level: 'error' }))
  onTestFinished(() => database.close().then(remove))
  const { db } = database
  await migrate(db, '019-pending-upgrades')
  for (const statement of OF_RELEASE_1_1) await sql.raw(statement).execute(db)
  await migrate(db)
  const scores = db.selectFrom('lti_scores').innerJoin('lti_columns', 'id', 'column_id').select(['lesson', 'sent'])
  expect(await scores.where('resend_at', 'is not', null).orderBy('lesson').execute()).toEqual([
    { lesson: '11.5/11', sent: '' },
    { lesson: 'nothing', sent: null },
  ])
  expect(await db.selectFrom('badges').select('lessons').execute()).toEqual([{ lessons: ['part/before'] }])
}, 60_000)
