import type { TrialRequest } from '../../../contract/review.ts'
import { encodedUrl, headersText, parseHeaders, urlProblem, withContentType } from '../../panels/http/headers.ts'

/** A request as the text of its fields. */
export type RequestFields = Record<'method' | 'url' | 'body' | 'headers' | 'times' | 'every' | 'timeout', string>

export function toFields({ method, url, body, headers, times = 1, every, timeout }: TrialRequest): RequestFields {
  const pace = { times: `${times}`, every: `${every ?? ''}`, timeout: `${timeout ?? ''}` }
  return { method, url, body, headers: headersText(headers), ...pace }
}

/** The fields themselves check the numbers. Throws an error in words for the learner. */
export function fromFields(fields: RequestFields): TrialRequest {
  const { method, url, body } = fields
  const { headers, problem } = parseHeaders(fields.headers)
  // A placeholder may stand for the whole path.
  const wrong = urlProblem(url.replace(/\{\{[\w-]+\}\}/g, '')) || problem
  if (wrong !== '') throw new Error(wrong)
  const numbers = (['times', 'every', 'timeout'] as const).flatMap((name) =>
    fields[name] ? [[name, Number(fields[name])]] : [],
  )
  return { method, url: encodedUrl(url), body, headers: withContentType(headers, body), ...Object.fromEntries(numbers) }
}

const AUTHORIZATION = /^\s*authorization\s*:/i

export const getAuthorization = ({ headers }: RequestFields): string | undefined =>
  headers
    .split('\n')
    .find((line) => AUTHORIZATION.test(line))
    ?.replace(AUTHORIZATION, '')
    .trim()

/** Replaces the `Authorization` header, or removes it if `value` is ''. */
export function withAuthorization(fields: RequestFields, value: string): RequestFields {
  const others = fields.headers.split('\n').filter((line) => line !== '' && !AUTHORIZATION.test(line))
  return { ...fields, headers: [...others, ...(value === '' ? [] : [`Authorization: ${value}`])].join('\n') }
}
