import type { Launch } from './cmi5-launch.ts'
import type { LaunchData } from './launch-data.ts'

export type Verb = 'initialized' | 'progressed' | 'passed' | 'completed' | 'terminated'

interface Said extends Pick<LaunchData, 'contextTemplate' | 'masteryScore'> {
  launch: Launch
  score?: number | undefined
  id: string
  /** ms since 1970 */
  at: number
  /** ms */
  duration: number
}

export const VERBS = 'http://adlnet.gov/expapi/verbs/'
const CMI5 = 'https://w3id.org/xapi/cmi5'

/**
 * Makes an xAPI statement as cmi5 requires it: the platform's context and the fields that the verb needs. Source:
 * github.com/AICC/CMI-5_Spec_Current, section 9
 */
export function buildXapiStatement(
  verb: Verb,
  { launch, contextTemplate, masteryScore, score = 0, id, at, duration }: Said,
): object {
  const { contextActivities: activities = {}, extensions = {} } = contextTemplate
  const isJudged = verb === 'passed' || verb === 'completed'
  const categories = [...(verb === 'progressed' ? [] : ['cmi5']), ...(isJudged ? ['moveon'] : [])]
  const category = [
    activities['category'] ?? [],
    categories.map((name) => ({ id: `${CMI5}/context/categories/${name}` })),
  ].flat()
  return {
    id,
    timestamp: new Date(at).toISOString(),
    actor: JSON.parse(launch.actor) as unknown,
    verb: { id: VERBS + verb, display: { en: verb } },
    object: { objectType: 'Activity', id: launch.activityId },
    context: {
      ...contextTemplate,
      registration: launch.registration,
      contextActivities: { ...activities, ...(category.length > 0 && { category }) },
      extensions: {
        ...extensions,
        ...(verb === 'passed' && masteryScore != null && { [`${CMI5}/context/extensions/masteryscore`]: masteryScore }),
      },
    },
    ...resultOf(verb, score, `PT${(duration / 1000).toFixed(2)}S`),
  }
}

function resultOf(verb: Verb, score: number, duration: string): { result?: object } {
  switch (verb) {
    case 'initialized':
      return {}
    case 'progressed':
      return {
        result: {
          score: { scaled: score },
          extensions: { [`${CMI5}/result/extensions/progress`]: Math.floor(score * 100) },
        },
      }
    case 'passed':
      return { result: { score: { scaled: score }, success: true, duration } }
    case 'completed':
      return { result: { completion: true, duration } }
    case 'terminated':
      return { result: { duration } }
  }
}
