import type { Lesson, SavedFault, SavedRequest } from '../../contract/lesson.ts'
import { quotePython } from '../../lib/python-codegen.ts'

export const PROMISES_FILE = 'checks/test_promises.py'

/** [G50] A first promise, with traffic made of a lesson's saved requests and faults. */
export function writeFirstPromises({ requests, faults }: Pick<Lesson, 'requests' | 'faults'>): string {
  const lines = [...requests.map(writeRoute), 'traffic.crowd(10)', ...faults.flatMap(writeFault), 'traffic.run()']
  return `"""What must hold in every check, and the traffic that tries to break it."""

import pytest


@pytest.mark.promise
@pytest.mark.hint("The service raised an exception. Its log has the traceback.")
def no_server_errors(history):
    """Without a fault, no request gets a 500"""
    for request in history.requests():
        if not request.faults(before=history.now):
            assert request.status != 500, f"{request} got {request.summary}, expected no server error"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
${lines.map((line) => `    ${line}\n`).join('')}`
}

function writeRoute({ method, url, body, headers }: SavedRequest): string {
  const pairs = headers.map((pair) => pair.map((text) => quotePython(text)).join(': '))
  const given = [
    quotePython(method),
    quotePython(url),
    ...(body === '' ? [] : [`${quotePython(body)}.encode()`]),
    ...(pairs.length === 0 ? [] : [`headers={${pairs.join(', ')}}`]),
  ]
  return `traffic.route(${given.join(', ')})`
}

function writeFault({ name, spec: { type, ...parameters }, scope: { from, ...scope } }: SavedFault): string[] {
  // A service has to be ready again before the promises are examined.
  if (type === 'crash' || type === 'restart') return scope.to ? [`traffic.restart(${quotePython(scope.to)})`] : []
  const given = Object.entries({ ...parameters, from_: from, ...scope })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${value === true ? 'True' : value === false ? 'False' : JSON.stringify(value)}`)
  return [`traffic.fault(${[quotePython(`the fault ${name} began`), quotePython(type), ...given].join(', ')})`]
}
