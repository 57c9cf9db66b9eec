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
      "Name one of the lesson's requests on the line below ::: predict: `request: NAME`.",
    )
  }
  const choices = getQuizChoices(token)
  if (choices.length < 2)
    report(
      first,
      'this prediction needs at least two answers',
      'Add a list of answers, each followed by a line such as `when: gets 500`.',
    )
  const open = choices.findIndex(({ when }, i) => when.length === 0 && i < choices.length - 1)
  if (open >= 0)
    report(
      choices[open]!.line,
      `the answer "${choices[open]!.text}" has no \`when:\` condition`,
      'Add a line below it, such as `when: gets 500`. Only the last answer may omit it, to cover all other outcomes.',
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
          `the answer "${text}" has no explanation`,
          'Leave a blank line below it, then say in an indented paragraph why it is right or wrong.',
        )
    }
  }
}
