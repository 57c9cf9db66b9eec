import { describe, expect, it } from 'vitest'
import { containerPath } from '../../src/contract/container.ts'
import { readDockerfile } from '../../src/lab/dockerfile/dockerfile.ts'
import { createProblems } from '../../src/lab/problems.ts'
import { only, read } from './helpers.ts'

const image = (text: string, choice = {}) => {
  const problems = createProblems('Dockerfile')
  const found = readDockerfile(text, 'shop', { args: {}, target: undefined, ...choice }, problems)
  expect(problems.list).toEqual([])
  return found!
}

describe('a Dockerfile', () => {
  it('says what starts, where, with which files and variables', () => {
    expect(
      image(
        '# syntax=x\nFROM python:3.12-slim\nARG DIR=/code\nENV A=1 B="two words" C=$A\nENV D old form\nWORKDIR $DIR\nWORKDIR app\nCOPY --chown=me requirements.txt .\nRUN pip install \\\n  # why\n  -r requirements.txt\nCOPY . /code/app\nEXPOSE 80\nCMD ["uvicorn", "main:app"]\n',
      ),
    ).toMatchObject({
      cwd: '/code/app',
      environment: { A: '1', B: 'two words', C: '', D: 'old form' },
      command: ['uvicorn', 'main:app'],
      entrypoint: null,
      copies: [
        { from: 'shop/requirements.txt', to: '/code/app', into: true },
        { from: 'shop', to: '/code/app' },
      ],
    })
  })

  it("a command without brackets is a shell's", () => {
    expect(image('FROM a\nCMD uvicorn main:app --port $PORT').command).toEqual([
      '/bin/sh',
      '-c',
      'uvicorn main:app --port $PORT',
    ])
    expect(image('FROM a AS b\nCMD ["x"]\nFROM b\nENTRYPOINT ["y"]')).toMatchObject({
      command: null,
      entrypoint: ['y'],
    })
    expect(image('FROM a\nCMD ["x"]\nENTRYPOINT ["y"]')).toMatchObject({ command: ['x'], entrypoint: ['y'] })
  })

  it('follows stages, by name and by number', () => {
    const text =
      'ARG V=3\nFROM python:$V AS base\nENV A=1\nWORKDIR /src\nCOPY . .\nFROM base AS dev\nCMD ["dev"]\nFROM python:3 AS prod\nCOPY --from=base /src/app /app\nCOPY --from=0 /src/main.py /app/\nCOPY --from=ghcr.io/x/uv /uv /bin/\nCMD ["prod"]\n'
    expect(image(text)).toMatchObject({
      command: ['prod'],
      environment: {},
      copies: [
        { from: 'shop/app', to: '/app' },
        { from: 'shop/main.py', to: '/app', into: true },
      ],
    })
    expect(image(text, { target: 'dev', args: { V: '4' } })).toMatchObject({
      command: ['dev'],
      base: 'python:4',
      cwd: '/src',
      environment: { A: '1' },
    })
  })

  it('passes over heredocs', () =>
    expect(image('FROM a\nRUN <<EOF\nCMD no\nEOF\nCMD ["yes"]').command).toEqual(['yes']))

  it.each([
    ['CMD a', 'before the first FROM'],
    ['FROM a\nCOPPY . .', 'not a Dockerfile instruction'],
    ['', 'no FROM'],
    ['FROM a\nCOPY x', 'a source and a target'],
  ])('refuses %j', (text, message) => {
    const problems = createProblems('Dockerfile')
    readDockerfile(text, '', { args: {}, target: undefined }, problems)
    expect(problems.list.map((problem) => problem.message).join('\n')).toContain(message)
  })
})

describe('files in a container', () => {
  it.each([
    [{ from: '', to: '/app' }, 'a/b.py', '/app/a/b.py'],
    [{ from: 'a', to: '/x' }, 'a/b.py', '/x/b.py'],
    [{ from: 'a/b.py', to: '/x', into: true as const }, 'a/b.py', '/x/b.py'],
    [{ from: 'a/b.py', to: '/c.py' }, 'a/b.py', '/c.py'],
    [{ from: 'a/*.py', to: '/x' }, 'a/b.py', '/x/b.py'],
    [{ from: 'a/*.py', to: '/x' }, 'a/c/b.py', null],
    [{ from: '*b*b*.p[x-z]', to: '/x' }, 'abbb.py', '/x/abbb.py'],
    [{ from: '[!a]?.py', to: '/x' }, 'ab.py', null],
    [{ from: '*a'.repeat(60), to: '/x' }, 'a'.repeat(250), '/x/' + 'a'.repeat(250)],
    [{ from: 'a', to: '/x' }, 'ab.py', null],
    [{ from: '*', to: '/' }, 'c/b.py', '/b.py'],
  ])('%j of %s', (copied, path, expected) => expect(containerPath(copied, path)).toBe(expected))
})

describe('where the Compose file says nothing', () => {
  const lab = (dockerfile: string, lines = '', files = {}) =>
    read(`services:\n  orders:\n    build: ./orders\n${lines}`, { 'orders/Dockerfile': dockerfile, ...files })
  const orders = (dockerfile: string, lines?: string) => lab(dockerfile, lines).lab?.services[0]

  it('the Dockerfile counts', () => {
    expect(
      orders(
        'FROM python:3\nWORKDIR /code\nENV A=1 B=1\nCOPY . /code/app\nCMD ["uvicorn", "app.main:app"]',
        '    environment: {B: "2"}\n',
      ),
    ).toMatchObject({
      command: ['uvicorn', 'app.main:app'],
      cwd: '/code',
      environment: { A: '1', B: '2' },
      copies: [{ from: 'orders', to: '/code/app' }],
    })
    expect(orders('FROM python:3\nENTRYPOINT ["uvicorn"]\nCMD ["a:app"]', '    command: b:app\n')?.command).toEqual([
      'uvicorn',
      'b:app',
    ])
    expect(
      orders('FROM python:3\nENTRYPOINT ["uvicorn"]\nCMD ["a:app"]', '    entrypoint: python main.py\n')?.command,
    ).toEqual(['python', 'main.py'])
    expect(
      orders(
        'FROM python:3\nHEALTHCHECK --interval=5s --retries=2 CMD curl -f http://localhost:8000/ || exit 1\nCMD ["a"]',
        '    healthcheck: {timeout: 1s}\n',
      )?.healthcheck,
    ).toMatchObject({ intervalMs: 5000, retries: 2, timeoutMs: 1000, probe: { port: 8000 } })
  })

  it('the usual one is the same as none', () => {
    const found = orders('FROM python:3\nWORKDIR /app\nCOPY requirements.txt .\nCOPY . .\nCMD ["a"]')
    expect([found?.copies, found?.cwd]).toEqual([undefined, undefined])
  })

  it('names the Dockerfile of another language, and a CMD that no lab can run', () => {
    expect(only(lab('FROM node:22\nCMD ["node"]').problems)).toMatchObject({
      file: 'orders/Dockerfile',
      line: 1,
      message: expect.stringContaining('an image without Python'),
    })
    expect(lab('FROM python:3\nCMD a <(b)').problems[0]).toMatchObject({
      file: 'orders/Dockerfile',
      message: "a lab's shell has no process substitution",
    })
  })
})
