import * as fc from 'fast-check'
import { readLab } from '../../src/lab/read-lab.ts'
import { readDockerfile } from '../../src/lab/dockerfile/dockerfile.ts'
import { readEnvFile } from '../../src/lab/compose/envfile.ts'
import { listIgnoredFiles } from '../../src/lab/dockerfile/dockerignore.ts'
import { interpolate } from '../../src/lab/compose/interpolate.ts'
import { createProblems } from '../../src/lab/problems.ts'
import { parseScript } from '../../src/shell/syntax/parser.ts'
import { ShellProblem } from '../../src/shell/syntax/tree.ts'
import { plainWords, type Quote, type Reading, type TextParser } from './kit.ts'

/** The files that define a lab. */
const name = fc.constantFrom('ONE', 'TWO', 'PORT', 'LOG_LEVEL')
const port = fc.integer({ min: 1, max: 65_535 })
const lines = (...all: (string | false)[]): string => `${all.filter((line) => line !== false).join('\n')}\n`

const compose: TextParser = {
  name: 'Compose files',
  read(text) {
    const { lab, problems } = readLab({
      'compose.yaml': text,
      'orders/main.py': '',
      'payments/main.py': '',
      '.env': 'SET=1\n',
    })
    if ((lab === null) === (problems.length === 0)) throw new Error('a lab is read whole, or not at all')
    return { value: lab, complaints: problems }
  },
  usual: fc
    .record({
      port,
      variables: fc.dictionary(name, plainWords, { maxKeys: 3, noNullPrototype: true }),
      waits: fc.boolean(),
      interval: fc.integer({ min: 1, max: 90 }),
      replicas: fc.integer({ min: 1, max: 3 }),
    })
    .map(
      ({ port: own, variables, waits, interval, replicas }) =>
        (quote: Quote) =>
          lines(
            'services:',
            '  orders:',
            `    build: ${quote('./orders')}`,
            `    command: ${quote(`uvicorn main:app --host 0.0.0.0 --port ${own}`)}`,
            '    environment:',
            '      SET: ${SET:-2}',
            ...Object.entries(variables).map(([key, value]) => `      ${key}: ${quote(value)}`),
            waits && '    depends_on: [payments]',
            `    healthcheck: {test: "curl -f http://localhost:${own}/health", interval: ${quote(`${interval}s`)}}`,
            `    deploy: {replicas: ${replicas}}`,
            '  payments:',
            '    build: {context: ./payments, args: {A: "1"}}',
            `    command: [${quote('python')}, ${quote('main.py')}]`,
            `    ports: ["${own}"]`,
            '    volumes: ["data:/data", "./payments:/code:ro"]',
            '    hostname: pay',
            '    extra_hosts: ["mail:10.1.2.3"]',
            '    healthcheck: {test: ["CMD-SHELL", "wget -q http://localhost:80/ || exit 1"]}',
            '    mem_limit: 512m',
            '    env_file: .env',
            'volumes: {data: {}}',
          ),
    ),
  pieces: [
    'services',
    'orders',
    'environment',
    'command',
    ': ',
    ':\n',
    '\n',
    '\n  ',
    '\n    ',
    '- ',
    '[',
    ']',
    '{',
    '}',
    ', ',
    '"',
    "'",
    '&a ',
    '*a',
    '<<: ',
    '|',
    '>',
    '#',
    '$',
    '${',
    '}',
    ':-',
    '!reset ',
    '? ',
    '---\n',
    '%',
    '\t',
    '1',
    'x-a',
    '8001:8001',
    'a',
  ],
}

const variables: TextParser = {
  name: 'variables in them',
  read(text) {
    const { text: value, errors } = interpolate(text, (one) => ({ ONE: '1', EMPTY: '' })[one])
    return { value, complaints: errors }
  },
  usual: fc
    .tuple(plainWords, fc.constantFrom('$ONE', '${ONE}', '${NONE:-x}', '${EMPTY-x}', '${ONE:+${NONE:-y}}', '$$'))
    .map((parts) => () => parts.join(' ')),
  pieces: ['$', '$$', '${', '}', 'ONE', 'NONE', ':-', '-', ':?', '?', ':+', '+', ' ', 'a', '${NONE:-', '${ONE:+'],
  saved: [],
  quotes: [],
}

const envFile: TextParser = {
  name: '.env',
  read(text) {
    const problems = createProblems('.env')
    return { value: readEnvFile(text, problems), complaints: problems.list }
  },
  usual: fc
    .array(fc.tuple(name, plainWords, fc.constantFrom('', 'export ')), { maxLength: 5 })
    .map(
      (all) => (quote: Quote) =>
        lines('# what it needs', ...all.map(([key, value, before]) => `${before}${key}=${quote(value)}`)),
    ),
  pieces: [
    'A',
    '=',
    ': ',
    '"',
    "'",
    '\\',
    '\n',
    ' #',
    '#',
    '$',
    '${',
    '}',
    ':-',
    'export ',
    ' ',
    '\t',
    '\r',
    'ONE=1\n',
    '${A',
    '\\"',
  ],
}

const dockerfile: TextParser = {
  name: 'Dockerfiles',
  read(text) {
    const problems = createProblems('Dockerfile')
    return {
      value: readDockerfile(text, 'shop', { args: { GIVEN: '1' }, target: undefined }, problems),
      complaints: problems.list,
    }
  },
  usual: fc.record({ key: name, value: plainWords, port }).map(
    ({ key, value, port: own }) =>
      (quote: Quote) =>
        lines(
          'FROM python:3.14-slim AS base',
          `ENV ${key}=${quote(value)}`,
          'WORKDIR /code',
          'COPY requirements.txt .',
          'RUN pip install \\',
          '  -r requirements.txt',
          'COPY . .',
          `EXPOSE ${own}`,
          `CMD ["uvicorn", "main:app", "--port", "${own}"]`,
        ),
  ),
  pieces: [
    'FROM a\n',
    'AS ',
    'ARG A',
    'ENV ',
    'COPY ',
    'RUN ',
    'CMD ',
    'WORKDIR ',
    'HEALTHCHECK ',
    '--from=a ',
    '--interval=5s ',
    '=',
    '"',
    "'",
    '[',
    ']',
    ',',
    '\\\n',
    '\\',
    '\n',
    ' ',
    '\t',
    '$',
    '${A',
    '}',
    '<<EOF',
    'EOF',
    '#',
    'mkdir a',
    '&& ',
    'a',
  ],
}

const ignored: TextParser = {
  name: '.dockerignore',
  read(text) {
    const problems = createProblems('Dockerfile')
    const files = { '.dockerignore': text, 'main.py': '', 'data/a.csv': '', 'data/deep/b.csv': '', 'README.md': '' }
    return { value: listIgnoredFiles(files, '', 'Dockerfile', problems), complaints: problems.list }
  },
  usual: fc
    .subarray(['# not for the image', '*.md', 'data/', '**/*.csv', '!data/a.csv', '[a-m]*.py'])
    .map((all) => () => lines(...all)),
  pieces: ['*', '**', '/', '!', '[', ']', '-', '^', '?', '#', '\n', ' ', 'a', 'data', '.csv', '..'],
  quotes: [],
}

/** A syntax tree in which each word of plain text is that text, however it was quoted. It omits the sources. */
const withLiterals = (tree: unknown): unknown =>
  JSON.parse(
    JSON.stringify(tree, (_, node) => (node?.kind === 'simple' ? { ...node, text: undefined } : node)),
    (_, value: unknown) =>
      Array.isArray(value) && value.length > 0 && value.every((part) => part?.kind === 'text')
        ? value.map((part) => part.text).join('')
        : value,
  )

/** Commands that a start script may contain before one that the lab does not support. */
const script: TextParser = {
  name: 'start scripts',
  read(text): Reading {
    try {
      return { value: withLiterals(parseScript(text).body), complaints: [] }
    } catch (error) {
      if (error instanceof ShellProblem) return { value: null, complaints: [error] }
      throw error
    }
  },
  usual: fc.record({ key: name, value: plainWords, waits: fc.boolean() }).map(
    ({ key, value, waits }) =>
      (quote: Quote) =>
        lines(
          '#!/bin/sh',
          'set -e',
          `export ${key}=${quote(value)}`,
          waits && 'until nc -z db 5432; do sleep 1; done',
          `if [ "$${key}" = ${quote(value)} ]; then`,
          '  python prepare.py',
          'fi',
          `cd ${quote('src')} && exec uvicorn main:app --port "$PORT"`,
        ),
  ),
  pieces: [
    'if ',
    'then ',
    'elif ',
    'else ',
    'fi',
    '[ ',
    ' ]',
    '!',
    ' ! ',
    '=',
    '; ',
    '\n',
    '&& ',
    '|| ',
    '| ',
    '"',
    "'",
    '\\',
    '$',
    '${',
    '}',
    'PORT',
    ':-',
    'exec ',
    'export A=1',
    'set -e',
    'cd a',
    'a ',
    ' ',
    '#',
    'until nc a 1',
    'while ! nc a 1',
    ' do ',
    ' done',
    '$@',
    'true ',
    '(',
    '`',
  ],
}

export const LAB_FILES = [compose, variables, envFile, dockerfile, ignored, script]
