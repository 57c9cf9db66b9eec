import type { Token } from 'markdown-it'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { getQuizChoices } from './quiz-options.ts'
import { findNamed, WrongCondition } from './step-conditions.ts'
import { readContainerTitle } from './markdown-containers.ts'
import { getDirectives, type Directive } from './directives.ts'
import { readConditionDirective, type StepOptions } from './steps.ts'

/** Reads what each prediction runs, and the outcome that each of its answers stands for. */
export function readPredictions(tokens: Token[], options: StepOptions): Prediction[] {
  return tokens.filter(({ type }) => type === 'container_predict_open').map((token) => readPrediction(token, options))
}

function readPrediction(token: Token, options: StepOptions): Prediction {
  const {
    conditions: { faults, requests },
    problems,
    file,
    line,
  } = options
  const report = (at: number, message: string, help: string): void =>
    void problems.push({ file, line: line + at, key: '', message, help })
  const named = (kind: 'fault' | 'request', names: string[]): string[] =>
    getDirectives(token)
      .filter(({ name }) => name === kind)
      .flatMap((one) => found(one, kind, names) ?? [])
  const found = ({ value, line: at }: Directive, kind: 'fault' | 'request', names: string[]): string | null => {
    try {
      return findNamed(value, names, kind)
    } catch (error) {
      if (!(error instanceof WrongCondition)) throw error
      report(at, error.message, error.help)
      return null
    }
  }
  const first = token.map![0]
  const asked = named(
    'request',
    requests.map(({ name }) => name),
  )
  const about = requests.find(({ name }) => name === asked.at(-1))
  if (!getDirectives(token).some(({ name }) => name === 'request')) {
    report(
      first,
      'this prediction sends no request',
      "Name one of the lesson's in the line below ::: predict: `request: NAME`.",
    )
  }
  const choices = getQuizChoices(token)
  if (choices.length < 2)
    report(
      first,
      'this prediction gives no choice',
      'Add a list with two answers or more, each with a line `when: gets 500` or the like below it.',
    )
  const open = choices.findIndex(({ when }, i) => when.length === 0 && i < choices.length - 1)
  if (open >= 0)
    report(
      choices[open]!.line,
      `nothing says when "${choices[open]!.text}" is right`,
      'Add a line below it, such as `when: gets 500`. Only the last answer can do without: it stands for everything else.',
    )
  return {
    title: readContainerTitle(token, 'predict'),
    faults: named(
      'fault',
      faults.map(({ name }) => name),
    ),
    requests: asked,
    choices: choices.map(({ text, when }) => ({
      text,
      when: when.flatMap((one) => readConditionDirective(one, options, about) ?? []),
    })),
  }
}

/** Every question needs a right answer with an explanation. Without them it teaches nothing. */
export function checkQuestions(
  tokens: Token[],
  { file, line, problems }: Pick<StepOptions, 'file' | 'line' | 'problems'>,
): void {
  const report = (at: number, message: string, help: string): void =>
    void problems.push({ file, line: line + at, key: '', message, help })
  for (const token of tokens) {
    if (token.type !== 'container_question_open') continue
    const choices = getQuizChoices(token)
    if (choices.length < 2)
      report(
        token.map![0],
        'this question has no answers',
        'Add a list: `- [x]` before a right answer, `- [ ]` before a wrong one.',
      )
    else if (!choices.some(({ isRight }) => isRight))
      report(token.map![0], 'this question has no right answer', 'Write `- [x]` before it.')
    for (const { text, line: at, isExplained } of choices) {
      if (!isExplained)
        report(
          at,
          `nothing explains the answer "${text}"`,
          'Leave a line empty below it, and say in an indented paragraph why it is right or wrong.',
        )
    }
  }
}
