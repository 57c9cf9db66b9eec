import { toLabRequest } from '../../../../src/page/panels/terminal/stores/curl.ts'
import { curlOptions, curlRequest } from '../../../../src/shell/utilities/curl.ts'

/** The request that the terminal sends for these arguments of curl. */
export function requestOf(args: string[]) {
  const request = curlRequest(curlOptions(args))
  return { http: toLabRequest(request, request.maxTime * 1000 || Infinity) }
}
