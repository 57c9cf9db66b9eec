import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseArguments, type Flag } from '../../../../src/servers/kubernetes/kubectl/arguments.ts'
import { COMMANDS } from '../../../../src/servers/kubernetes/kubectl/dispatch.ts'
import { splitWords } from '../../../../src/lib/shell-split.ts'
import { COMMANDS as SESSION } from '../../../../tools/kubernetes/kubectl/session.ts'
import { bareCluster } from './bare-cluster.ts'

const hostile = fc.oneof(
  fc.constantFrom(
    '__proto__',
    'constructor',
    'toString',
    '',
    '-',
    '--',
    '=',
    '/',
    ',',
    '{',
    '*',
    '\n',
    '-1',
    '9'.repeat(30),
  ),
  fc.string({ unit: 'binary', maxLength: 6 }),
)

it('[KU9] reads a flag in each of its spellings, wherever it stands among the words', async () => {
  const flags: Flag[] = [
    { name: 'output', short: 'o', type: 'text', help: '' },
    { name: 'recursive', short: 'R', type: 'switch', help: '' },
  ]
  const word = hostile
    .filter((text) => !text.startsWith('-'))
    .map((text) => ({ words: [text], values: [] as string[], line: [text] }))
  const flag = fc.tuple(hostile.filter(Boolean), fc.nat(4)).map(([value, way]) => ({
    words: [] as string[],
    values: [value],
    line: [['--output', value], [`--output=${value}`], ['-o', value], [`-o=${value}`], ['-Ro', value]][way]!,
  }))
  await fc.assert(
    fc.property(fc.array(fc.oneof(word, flag)), fc.array(hostile), (parts, rest) => {
      const parsed = parseArguments([...parts.flatMap(({ line }) => line), '--', ...rest], flags)
      expect(parsed.words).toEqual([...parts.flatMap(({ words }) => words), ...rest])
      expect(parsed.all('output')).toEqual(parts.flatMap(({ values }) => values))
    }),
    { seed: 1, numRuns: 500 },
  )
})

it('[KU9] ends any damaged command with an exit code, says why it failed, and leaves prototypes alone', async () => {
  const lines = [...SESSION, ...COMMANDS.flatMap(({ name, examples }) => examples.map((one) => `${name} ${one}`))]
    // Without a kubelet's clock, a wait for nothing would only use up time.
    .filter((line) => !/^(wait|rollout status)/.test(line))
    .map((line) => splitWords(line).words)
  const flags = COMMANDS.flatMap((command) => command.flags.map(({ name }) => `--${name}`))
  const damaged = fc
    .tuple(
      fc.constantFrom(...lines),
      fc.nat(),
      fc.oneof(hostile, fc.constantFrom(...flags, ...lines.flat())),
      fc.nat(1),
    )
    .map(([words, at, text, keeps]) => {
      const tokens = words.join('\0').split(/(\W)/).filter(Boolean)
      return tokens
        .toSpliced(at % (tokens.length + 1), 1 - keeps, text)
        .join('')
        .split('\0')
    })
  await fc.assert(
    fc.property(fc.array(damaged, { minLength: 20, maxLength: 20 }), (session) => {
      const kubectl = bareCluster()
      kubectl(['apply', '-R', '-f', 'k8s'])
      for (const args of session) {
        const { code, stderr } = kubectl(args)
        expect(code === 0 || (code === 1 && stderr !== '')).toBe(true)
      }
      expect(kubectl(['describe', 'all,cm,secret']).code).toBe(0)
      expect(Object.keys(Object.prototype)).toEqual([])
    }),
    { seed: 1, numRuns: Number(process.env['KUBECTL_SESSIONS'] ?? 50) },
  )
}, 300_000)
