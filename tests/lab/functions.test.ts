import { describe, expect, it } from 'vitest'
import { readLab } from '../../src/lab/read-lab.ts'
import type { LabService } from '../../src/contract/lab.ts'
import { only } from './helpers.ts'

const CODE = { 'hello/app.py': 'def handler(event, context): return event\n' }
const reading = (lines: string, files: Record<string, string> = {}) =>
  readLab({
    ...CODE,
    'compose.yaml': `services:\n  hello:\n${lines
      .split('\n')
      .map((line) => `    ${line}`)
      .join('\n')}\n`,
    ...files,
  })
function hello(lines: string, files: Record<string, string> = {}): LabService {
  const { lab, problems } = reading(lines, files)
  expect(problems).toEqual([])
  return lab!.services[0]!
}
const MOUNTED = 'image: public.ecr.aws/lambda/python:3.14\nvolumes: ["./hello:/var/task"]\ncommand: app.handler'

describe('[Q1] a function in a Compose file', () => {
  it("has AWS's image, its code mounted, and the handler as its command", () => {
    expect(hello(MOUNTED)).toMatchObject({
      broker: 'lambda',
      command: ['app.handler'],
      cwd: '/var/task',
      ports: [8080],
      copies: [],
      function: { cloud: 'aws', handler: 'app.handler', memoryMb: 3008, timeoutMs: 300_000 },
    })
  })

  it("takes memory and time from the emulator's variables, or memory from Compose", () => {
    expect(hello(`${MOUNTED}\nmem_limit: 256m`).function!.memoryMb).toBe(256)
    expect(
      hello(`${MOUNTED}\nenvironment: {AWS_LAMBDA_FUNCTION_MEMORY_SIZE: 512, AWS_LAMBDA_FUNCTION_TIMEOUT: "5"}`)
        .function,
    ).toMatchObject({ memoryMb: 512, timeoutMs: 5000 })
    expect(only(reading(`${MOUNTED}\nenvironment: {AWS_LAMBDA_FUNCTION_TIMEOUT: 5s}`).problems)).toMatchObject({
      line: 6,
      message: 'AWS_LAMBDA_FUNCTION_TIMEOUT is "5s"',
    })
  })

  it('may have a Dockerfile that copies the code to the task root', () => {
    const dockerfile =
      'FROM public.ecr.aws/lambda/python:3.12\nCOPY requirements.txt .\nRUN pip install -r requirements.txt\nCOPY app.py ${LAMBDA_TASK_ROOT}\nCMD [ "app.handler" ]\n'
    const service = hello('build: ./hello', { 'hello/Dockerfile': dockerfile, 'hello/requirements.txt': '' })
    expect(service).toMatchObject({
      broker: 'lambda',
      command: ['app.handler'],
      cwd: '/var/task',
      function: { runtime: 'python3.12' },
      older: ['python3.12'],
    })
    expect(service.copies).toContainEqual({ from: 'hello/app.py', to: '/var/task', into: true })
  })

  it('has environments, whose names no other service may have', () => {
    const { problems } = readLab({
      ...CODE,
      'compose.yaml': `services:\n  hello:\n    ${MOUNTED.replaceAll('\n', '\n    ')}\n  hello-1:\n    image: redis\n`,
    })
    expect(only(problems)).toMatchObject({
      line: 6,
      message: 'the function `hello` already uses the name hello-1 for one of its instances',
    })
  })

  it('is named among the images if another language has none', () => {
    expect(only(reading('image: public.ecr.aws/lambda/nodejs:22').problems).help).toContain(
      'public.ecr.aws/lambda/python',
    )
  })

  it('says that a handler is missing', () => {
    expect(only(reading('image: amazon/aws-lambda-python:3.14').problems).message).toBe('the function has no handler')
  })
})
