import { describe, expect, it } from 'vitest'
import { html, lessonFiles, only, withBody } from './helpers.ts'

/** The number of lines in the test lesson before its body. */
const BEFORE = lessonFiles()['lesson.md']!.split('Hello')[0]!.split('\n').length - 1

const QUESTION = `::: question Which limits the \`whole\` call?
- [ ] \`timeout=1\`

  It limits **each** read.
- [x] \`asyncio.timeout\`

  It covers the block.
:::
`

describe('[D2] a question', () => {
  it('explains each answer once it is opened', () => {
    expect(withBody(QUESTION).problems).toEqual([])
    expect(html(QUESTION))
      .toBe(`<div class="callout callout-question" role="group"><p class="callout-title">Which limits the <code>whole</code> call?</p>
<details class="choice" data-right><summary><code>asyncio.timeout</code></summary><div class="why"><b>Right.</b>
<p>It covers the block.</p>
</div></details>
<details class="choice"><summary><code>timeout=1</code></summary><div class="why"><b>No.</b>
<p>It limits <strong>each</strong> read.</p>
</div></details>
</div>
`)
  })

  const shownOrder = (answers: string[], bullet = '-'): string[] => {
    const items = answers.map((text, i) => `${bullet} [${i === 0 ? 'x' : ' '}] ${text}\n\n   Because of ${text}\n`)
    const shown = [...html(`::: question Which?\n${items.join('')}:::\n`).matchAll(/<summary>(.*?)<.*?of (.*?)</gs)]
    expect(shown.map(([, answer]) => answer)).toEqual(shown.map(([, , why]) => why))
    return shown.map(([, answer]) => answer!)
  }

  it('shuffles its answers with their explanations, the same way each time', () => {
    const questions = Array.from({ length: 90 }, (_, i) => [`Right ${i}`, 'Two', 'Three'])
    const places = questions.map((answers) => shownOrder(answers).indexOf(answers[0]!))
    for (const place of [0, 1, 2]) expect(places.filter((one) => one === place).length).toBeGreaterThan(18)
    expect(shownOrder(questions[0]!)).toEqual(shownOrder(questions[0]!))
  })

  it('keeps the order of a numbered list, and an answer about the others last', () => {
    for (let i = 0; i < 10; i++) {
      const answers = [`Right ${i}`, 'Two', 'Three', 'None of the above', 'Both.']
      expect(shownOrder(answers, '1.')).toEqual(answers)
      expect(shownOrder(answers).slice(3)).toEqual(answers.slice(3))
    }
  })

  it.each([
    ['::: question Which?\nNone.\n:::\n', 1, 'has no answers'],
    ['::: question Which?\n- [ ] One\n\n  No.\n- [ ] Two\n\n  No.\n:::\n', 1, 'has no right answer'],
    ['::: question Which?\n- [x] One\n\n  Yes.\n- [ ] Two\n:::\n', 5, 'the answer "Two" has no explanation'],
  ])('%j is told with its line', (body, line, message) =>
    expect(only(withBody(body))).toMatchObject({ line: BEFORE + line, message: expect.stringContaining(message) }),
  )
})

const PREDICT = `::: predict What will orders return?
fault: slow-payments
request: create-an-order

- The order, late
  when: gets 201 after 3s
  It waited.
- 500
  when: gets 500

  Nobody caught it.
- Something else
:::
`

describe('[D3] a prediction', () => {
  it('names what is run, and the outcome that each answer stands for', () => {
    const { lesson, problems } = withBody(PREDICT)
    expect(problems).toEqual([])
    const to = { service: 'orders', method: 'POST', path: '/orders' }
    expect(lesson.predictions).toEqual([
      {
        title: 'What will orders return?',
        faults: ['Slow payments'],
        requests: ['Create an order'],
        choices: [
          { text: 'The order, late', when: [{ on: 'call', to, gets: { status: '201', after: 3000 } }] },
          { text: '500', when: [{ on: 'call', to, gets: { status: '500' } }] },
          { text: 'Something else', when: [] },
        ],
      },
    ])
    const out = html(PREDICT)
    expect(out).toContain('data-prediction="0"')
    expect(out).toContain(
      '<div class="choice"><a href="#" data-predict="0" data-choice="0">The order, late</a><div class="why"><p>It waited.</p>\n</div></div>',
    )
    expect(out).toContain('data-choice="1">500</a><div class="why"><p>Nobody caught it.</p>')
    expect(out).not.toContain('when:')
  })

  it.each([
    [PREDICT.replace('request: create-an-order\n', ''), 1, 'sends no request'],
    [PREDICT.replace('create-an-order', 'create-order'), 3, 'there is no request create-order'],
    [PREDICT.replace('slow-payments', 'slow-payments twice'), 2, 'there is no fault slow-payments twice'],
    [PREDICT.replace('  when: gets 500\n', ''), 8, 'the answer "500" has no `when:` condition'],
    [PREDICT.replace('gets 500', 'gets 99'), 9, '`gets 99` is not a valid condition for a request'],
  ])('%j is told with its line', (body, line, message) => {
    const { problems } = withBody(body)
    expect(problems[0]).toMatchObject({ line: BEFORE + line, message: expect.stringContaining(message) })
  })
})
