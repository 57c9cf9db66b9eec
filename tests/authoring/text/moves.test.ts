import { describe, expect, it } from 'vitest'
import { planMoves } from '../../../src/authoring/text/moves.ts'
import { withBody } from '../../course/lesson/helpers.ts'

const ORDER = '[Order](request:create-an-order).'
const exercise = (when: string, text: string): string => `::: exercise Do it\nwhen: ${when}\n\n${text}\n:::\n\n`
const CODING = 'check test_one passes'
const SENT = 'request create-an-order gets 201'

function plan(body: string) {
  const { lesson, script, problems } = withBody(body)
  expect(problems).toEqual([])
  const { moves, mistakes } = planMoves(lesson, script!)
  /** The code on which each request is sent. */
  const code = moves.flatMap(({ act, files }) => (act?.do === 'send' ? String(files['orders/main.py']).trim() : []))
  return { code, mistakes: mistakes.map(({ message }) => message) }
}

describe('[D60] the code changes', () => {
  const [start, solution] = ['start = 1', 'solution = 1']
  it.each([
    ['where a coding step begins', `${ORDER}\n\n${exercise(CODING, ORDER)}`, [start, solution]],
    ['where the step says', exercise(CODING, `${ORDER} [Fix it](do:solve). ${ORDER}`), [start, solution]],
    ['in a step that waits for an edit', exercise('file orders/main.py is edited', ORDER), [solution]],
    ['by hand', `[Try 2](<do:edit orders/main.py 1 2>). ${ORDER}`, ['start = 2']],
    ['in the last step that has only a goal', exercise(SENT, 'Run.') + exercise(SENT, 'Fix it.'), [start, solution]],
    ['not there, if a later step is a coding step', exercise(SENT, 'Run.') + exercise(CODING, 'Fix it.'), [start]],
  ])('%s', (_where, body, code) => expect(plan(body)).toEqual({ code, mistakes: [] }))

  it('or the text has a mistake', () => {
    expect(plan('[Try](<do:edit orders/main.py 7 8>)').mistakes).toEqual([expect.stringContaining('not contain `7`')])
    expect(plan(exercise('file compose.yaml is edited', 'Edit.')).mistakes).toEqual([
      expect.stringContaining('nothing has changed that file'),
    ])
  })
})
