import * as z from 'zod/mini'
import type { Launch } from './cmi5-launch.ts'
import { OPEN_AGAIN, PlatformError } from './session.ts'
import type { XapiClient } from './xapi.ts'

/** The data that a cmi5 platform has about a visit. Source: github.com/AICC/CMI-5_Spec_Current, section 10 */
const schema = z.object({
  contextTemplate: z.looseObject({
    contextActivities: z.optional(z.record(z.string(), z.unknown())),
    extensions: z.optional(z.record(z.string(), z.unknown())),
  }),
  launchMode: z.optional(z.string()),
  masteryScore: z.optional(z.unknown()),
  returnURL: z.optional(z.unknown()),
})
export type LaunchData = z.infer<typeof schema>

export async function readLaunchData(
  ask: XapiClient,
  { activityId, actor: agent, registration }: Launch,
): Promise<LaunchData> {
  const data = schema.safeParse(
    await ask('activities/state', { query: { activityId, agent, registration, stateId: 'LMS.LaunchData' } }),
  )
  if (!data.success) throw new PlatformError(`The platform’s launch data cannot be read. ${OPEN_AGAIN}`)
  // cmi5 requires every lesson to read the learner's preferences. They are not used: they are about language and sound,
  // and this page has one language and no sound.
  await ask('agents/profile', { query: { agent, profileId: 'cmi5LearnerPreferences' } }).catch(() => {})
  return data.data
}

/** Learners who only browse or review get no score. */
export const isJudged = ({ launchMode = 'Normal' }: LaunchData): boolean => launchMode === 'Normal'

/** Returns the score that counts as a pass. The platform may ask for less than full marks. */
export function neededScore({ masteryScore }: LaunchData): number {
  const needed = Number.parseFloat(String(masteryScore))
  return needed < 1 ? needed : Infinity
}
