import { isRecord } from '../../../../lib/is-record.ts'
import { OPEN_AGAIN, PlatformError } from './session.ts'
import { isSecureAddress } from '../../../../contract/lms-launcher.ts'

/**
 * The parameters that a cmi5 platform adds to the address of a lesson. Source: github.com/AICC/CMI-5_Spec_Current,
 * section 8.1
 */
export interface Launch {
  /** The base address of the platform's xAPI. */
  endpoint: string
  /** Returns the xAPI's token, and only once. */
  fetch: string
  /** The learner, as JSON. */
  actor: string
  /** The learner's enrolment in the course. */
  registration: string
  /** The platform's id for the lesson. */
  activityId: string
}

export function readLaunch(search: string): Launch {
  const given = new URLSearchParams(search)
  const get = (name: string): string => {
    const value = given.get(name)
    if (!value) throw new PlatformError(`This page’s address is missing its \`${name}\`. ${OPEN_AGAIN}`)
    return value
  }
  const launch = {
    endpoint: get('endpoint'),
    fetch: get('fetch'),
    actor: get('actor'),
    registration: get('registration'),
    activityId: get('activityId'),
  }
  for (const address of [launch.endpoint, launch.fetch]) {
    if (!isSecureAddress(address))
      throw new PlatformError(
        `The platform asks for your results to be sent to ${address}, without encryption. Tell its administrator that it needs an https address.`,
      )
  }
  if (!isAgent(launch.actor)) throw new PlatformError(`This page’s address does not identify you. ${OPEN_AGAIN}`)
  return launch
}

function isAgent(text: string): boolean {
  try {
    const agent = JSON.parse(text) as unknown
    return isRecord(agent)
  } catch {
    return false
  }
}
