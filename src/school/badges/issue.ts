import { randomInt, randomUUID } from 'node:crypto'
import { computeCertificateNumber, publishedPath } from '../../course/certify/certificate-number.ts'
import { buildCredential } from '../../course/certify/credential.ts'
import { STATUS_LIST_BITS } from '../../course/certify/status-list.ts'
import { buildAwardDetails, listMissingLessons } from '../../grading/certify/awards.ts'
import { shortId } from '../../grading/certify/register.ts'
import { deriveUuidUrn } from '../../node/uuid.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { notFound, HttpError, type Call } from '../http/route.ts'
import { listSchoolAchievements, conflictingBadge, loadAwardHolds, loadCallerResults, TERMS } from './eligibility.ts'
import { getOrCreateSigningKey, buildIssuerProfile } from './issuer.ts'
import { listIssuedBadges } from './register.ts'

/** Each withdrawn badge stays in the public list of invalid ones, so nobody may make them without end. */
const MAX_WITHDRAWN_BADGES = 5

/** [SC27] Signs the caller's badge for an achievement, unless they have one. */
export async function issueBadge(call: Call<'member'>, wanted: string): Promise<void> {
  const { school, origin, inClass, caller } = call
  const all = listSchoolAchievements(call)
  const achievement = all.find(({ id }) => shortId(id) === wanted)
  if (achievement === undefined) throw notFound('certificate')
  // An instructor could arrange their own grades.
  if (inClass.role !== 'learner') throw new HttpError(409, 'Only the learners of a class get its certificates.')
  const results = await loadCallerResults(call)
  const [hold] = (await loadAwardHolds(call, all))(achievement)
  if (hold) throw new HttpError(409, `Wait for “${hold.title}”: ${hold.reason}.`)
  const [missing] = listMissingLessons(results, achievement, TERMS.pass, [])
  if (missing) throw new HttpError(409, `First pass “${missing.title}”: ${missing.reason}.`)
  const earned = buildAwardDetails(results, achievement, TERMS)
  const conditions = `${earned.conditions} The issuer did not check the holder's identity.`
  const [{ sign }, profile] = [await getOrCreateSigningKey(call), buildIssuerProfile(origin)]
  const learner = { id: deriveUuidUrn(`${profile.id} ${caller.id}`), name: caller.name }

  await school.db.transaction().execute(async (db) => {
    // One learner's requests take turns here, so that two of them make one badge.
    await lockAccount(db, caller.id)
    const held = await listIssuedBadges(db, origin, { user_id: caller.id })
    const earlier = conflictingBadge(achievement, all, held)
    if (earlier?.revoked === null) return
    if (earlier) throw new HttpError(409, `Your certificate for “${earlier.title}” was revoked. Ask your instructor.`)
    if (held.filter((one) => one.achievement === wanted && one.revoked === null).length >= MAX_WITHDRAWN_BADGES)
      throw new HttpError(
        409,
        `You have withdrawn this certificate ${MAX_WITHDRAWN_BADGES} times, so it cannot be issued again.`,
      )
    const [id, date] = [randomUUID(), new Date(school.now())]
    const index = await reserveIndex(db, id)
    const token = await sign(
      buildCredential({ ...earned, conditions, id: `urn:uuid:${id}`, learner, date, index }, profile),
    )
    const path = await publishedPath(await computeCertificateNumber(token))
    const lessons = JSON.stringify(achievement.lessons.map((lesson) => lesson.id))
    const about = { achievement: wanted, title: achievement.name, lessons, issued_at: date }
    await db
      .insertInto('badges')
      .values({ id, class_id: inClass.id, user_id: caller.id, ...about, token, path })
      .execute()
  })
}

/** A random place in the status list does not tell when a revoked badge was issued. The range grows as it fills up. */
async function reserveIndex(db: Db, id: string): Promise<number> {
  for (let attempt = 0; ; attempt++) {
    const status_index = randomInt(STATUS_LIST_BITS * 2 ** Math.floor(attempt / 4))
    const reserved = db
      .insertInto('badge_statuses')
      .values({ id, status_index })
      .onConflict((taken) => taken.column('status_index').doNothing())
    if (await reserved.returning('id').executeTakeFirst()) return status_index
  }
}
