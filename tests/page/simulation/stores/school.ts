import type { Session } from '../../../../src/page/shared/stores/school/client.ts'
import { signIn } from '../../../../src/school/accounts/sessions.ts'
import { ORIGIN, type TestSchool } from '../../../school/fixture.ts'
import { LEARNERS, type Browser, type Learner } from '../browser.ts'

/** The school as one browser knows it. `elapsed`: the ms since that browser was started. */
export interface School {
  accountIds: Browser['accountIds']
  respond(path: string, init: RequestInit, elapsed: number): Promise<Response>
  createSession(learner: Learner, isShared: boolean, elapsed: number): Promise<Session>
}

/** Adds a class with the two learners to a real school, whose clock then follows the browser's. */
export async function enrolLearners(test: TestSchool): Promise<School> {
  // The limits on requests have recovered by then.
  const start = test.time + 3_600_000
  const [inClass, accountIds] = [await test.addClass(), {} as Record<Learner, string>]
  for (const name of LEARNERS) accountIds[name] = (await test.addPerson('learner', inClass, name)).id
  return {
    accountIds,
    async respond(path, init, elapsed) {
      test.time = start + elapsed
      return test.app.fetch(new Request(ORIGIN + path, init), { address: '192.0.2.1' })
    },
    createSession: async (learner, isShared, elapsed) => ({
      ...(await signIn(test.school.db, accountIds[learner], start + elapsed, { isShort: isShared })),
      isShared,
    }),
  }
}
