import * as fc from 'fast-check'
import { readExperiment } from '../../src/checks/chaos/read.ts'
import { renderReadme } from '../../src/course/lesson/readme.ts'
import { FRONT, lessonFiles, parse } from '../course/lesson/helpers.ts'
import { bare, double, plainWords, single, type Quote, type TextParser } from './kit.ts'

/** The files that instructors write: lesson texts and experiments. */
const lines = (...all: string[]): string => `${all.join('\n')}\n`

const lesson: TextParser = {
  name: 'lesson texts',
  read(text) {
    const { lesson: value, problems } = parse({ ...lessonFiles(), 'lesson.md': text })
    return {
      value,
      complaints: problems.map((problem) => ({
        ...problem,
        line: problem.file === 'lesson.md' ? problem.line : undefined,
      })),
    }
  },
  usual: fc.tuple(plainWords, plainWords).map(
    ([title, words]) =>
      (quote: Quote) =>
        `---\n${FRONT.replace('A lesson', quote(title))}---\n\n${lines(
          words,
          '',
          `## ${title}`,
          '',
          'Open [the log](panel:logs), [send it](request:create-an-order) and [break it](fault:slow-payments).',
          '',
          '```python orders/main.py',
          'start = 1',
          '```',
          '',
          '::: tip',
          `- ${words}`,
          '- `code`',
          ':::',
          '',
          '::: exercise Do it',
          'when: request create-an-order gets 5xx while fault slow-payments is active',
          '',
          words,
          ':::',
          '',
          '::: question Which?',
          '- [x] This',
          '',
          `  ${words}`,
          '- [ ] That',
          '',
          `  ${words}`,
          ':::',
        )}`,
  ),
  pieces: [
    '---\n',
    '## ',
    '# ',
    '[a](',
    'file:',
    'panel:logs',
    'request:%E9',
    '#%',
    ')',
    '![',
    '::: tip\n',
    ':::\n',
    '::::',
    '```',
    '```python orders/main.py\n',
    '\n',
    '\n\n',
    '- ',
    '> ',
    '| a | b |\n',
    '|---|---|\n',
    '*',
    '**',
    '_',
    '<b>',
    '$',
    '$$',
    '[^',
    ']',
    '`',
    'title: ',
    '  ',
    '{',
    '*a',
    'https://a/',
    '::: exercise\n',
    'when: ',
    'request create-an-order gets 200',
    ' while fault slow-payments',
    ' within 1s',
    '::: predict\n',
    'fault: ',
    'request: ',
    '::: question\n',
    '- [x] ',
    '::: tabs\n',
    '#### ',
    '```mermaid\n',
    'sequenceDiagram\n',
    'flowchart LR\n',
    'a->>b: c\n',
    'a --> b\n',
    '[^1]',
    ': ',
    'lesson:01-lesson',
  ],
  saved: [
    'with a byte order mark',
    'with the line ends of Windows',
    'without its last line end',
    'with more line ends behind it',
  ],
}

const readme: TextParser = {
  name: 'the README of a folder',
  read: (text) => ({ value: renderReadme(text), complaints: [] }),
  usual: fc.tuple(plainWords, plainWords).map(
    ([title, words]) =>
      () =>
        lines(`# ${title}`, '', words, '', `## ${words}`, '', '[code](./orders/main.py#L1)', '', '```sh', words, '```'),
  ),
  pieces: [
    '# ',
    '## ',
    '[a](',
    ')',
    '%E9',
    '![',
    '](',
    '```',
    '\n',
    '\n\n',
    '- ',
    '> ',
    '|',
    '---',
    '*',
    '_',
    '<',
    '>',
    '&',
    'www.a.b',
    'http://a',
    '`',
    '\\',
  ],
  saved: [
    'with a byte order mark',
    'with the line ends of Windows',
    'without its last line end',
    'with more line ends behind it',
  ],
  quotes: [],
}

const experiment: TextParser = {
  name: 'Chaos Toolkit experiments',
  read(text) {
    const { experiment: value, problems } = readExperiment(text, 'experiment.yaml', ['orders', 'payments'])
    return { value, complaints: problems }
  },
  usual: fc
    .record({ title: plainWords, name: plainWords, seconds: fc.integer({ min: 1, max: 60 }), isJson: fc.boolean() })
    .map(({ title, name, seconds, isJson }) => (quote: Quote) => {
      const http = { type: 'http', url: '${base}/orders', timeout: seconds }
      const method = [
        {
          type: 'action',
          name,
          provider: { type: 'python', module: 'faultline.actions', func: 'crash', arguments: { service: 'orders' } },
          pauses: { after: seconds },
        },
      ]
      const value = {
        title,
        configuration: { base: 'http://orders:8001' },
        'steady-state-hypothesis': { title: name, probes: [{ type: 'probe', name, tolerance: 200, provider: http }] },
        method,
        rollbacks: [],
      }
      // JSON allows only one kind of quotes, and tabs as indentation.
      if (isJson) return `${JSON.stringify(value, null, '\t')}\n`
      return lines(
        `title: ${quote(title)}`,
        'configuration:',
        `  base: ${quote('http://orders:8001')}`,
        'steady-state-hypothesis:',
        `  title: ${quote(name)}`,
        '  probes:',
        `  - {type: probe, name: ${quote(name)}, tolerance: 200, provider: ${JSON.stringify(http)}}`,
        'method:',
        ...method.map((one) => `- ${JSON.stringify(one)}`),
        'rollbacks: []',
      )
    }),
  pieces: [
    'title: ',
    'method',
    'rollbacks',
    'provider',
    'python',
    'tolerance',
    'configuration',
    ':',
    ': ',
    '\n',
    '\n  ',
    '- ',
    '[',
    ']',
    '{',
    '}',
    ', ',
    '"',
    "'",
    '*a',
    '&a ',
    '<<: ',
    '$',
    '${base}',
    '${constructor}',
    'constructor',
    'toString',
    '200',
    '{type: regex, pattern: "{"}',
    '!!set ',
    '? ',
  ],
  quotes: [bare!, single!, double!],
}

export const COURSE = [lesson, readme, experiment]
