import type { Action } from '../../../contract/review.ts'
import type { ReviewerOptions } from '../../stores/review/daily-review.ts'
import { encodedUrl, headersText, parseHeaders, urlProblem, withContentType } from '../panels/http/headers.ts'

/** An action as its form holds it: the text of each field. */
export interface Step {
  do: Action['do']
  fields: Record<string, string>
  /** The name of the lesson's request that was filled in last. */
  saved?: string
}

export function actionToStep(action: Action): Step {
  const fields = (): Step['fields'] => {
    switch (action.do) {
      case 'send': {
        const { method, url, body, headers, times = 1, every = '', timeout = '' } = action.request
        return {
          method,
          url,
          body,
          headers: headersText(headers),
          times: `${times}`,
          every: `${every}`,
          timeout: `${timeout}`,
        }
      }
      case 'inject':
        return { fault: action.fault.name }
      case 'wait':
        return { seconds: `${action.seconds}` }
      case 'restart':
        return { service: action.service }
      case 'kubectl':
        return { command: action.command }
      case 'clear':
        return {}
    }
  }
  return { do: action.do, fields: fields() }
}

/** The steps that a reviewer can add, as they are at first. */
export function newSteps({ requests, faults, services, hasCluster }: ReviewerOptions): Step[] {
  const request = requests[0] ?? { method: 'GET', url: `http://${services[0]}/`, headers: [], body: '' }
  const actions: Action[] = [
    { do: 'send', request },
    { do: 'inject', fault: faults[0]! },
    { do: 'clear' },
    { do: 'wait', seconds: 10 },
    { do: 'restart', service: services[0]! },
    ...(hasCluster ? [{ do: 'kubectl' as const, command: 'get pods' }] : []),
  ]
  return actions.map(actionToStep)
}

/** The form itself checks the numbers. Throws an error in words for the learner. */
export function stepToAction({ do: kind, fields }: Step, { faults }: ReviewerOptions): Action {
  const { method = '', url = '', body = '', service = '', command = '' } = fields
  switch (kind) {
    case 'send': {
      const { headers, problem } = parseHeaders(fields['headers'] ?? '')
      // A placeholder may stand for the whole path.
      const wrong = urlProblem(url.replace(/\{\{[\w-]+\}\}/g, '')) || problem
      if (wrong !== '') throw new Error(wrong)
      const numbers = ['times', 'every', 'timeout'].flatMap((name) =>
        fields[name] ? [[name, Number(fields[name])]] : [],
      )
      const request = { method, url: encodedUrl(url), body, headers: withContentType(headers, body) }
      return { do: kind, request: { ...request, ...Object.fromEntries(numbers) } }
    }
    case 'inject':
      return { do: kind, fault: faults.find(({ name }) => name === fields['fault'])! }
    case 'wait':
      return { do: kind, seconds: Number(fields['seconds']) }
    case 'restart':
      return { do: kind, service }
    case 'kubectl':
      return { do: kind, command }
    case 'clear':
      return { do: kind }
  }
}
