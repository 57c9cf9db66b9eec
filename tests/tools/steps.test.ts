import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { collectSources } from '../../src/node/system/imports.ts'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { exclusively } from '../../tools/mutex.ts'
import { pageSources } from '../../tools/site/page-steps.ts'
import { isFresh, runStep, type Step } from '../../tools/steps.ts'
import { tempFolder } from './temp.ts'

function writing(folder: string, inputs: string[], runs: string[]): Step {
  const output = path.join(folder, 'out.txt')
  return {
    name: 'Test',
    inputs,
    outputs: [output],
    run() {
      runs.push(inputs.join())
      fs.writeFileSync(output, inputs.join())
    },
  }
}

describe('set-up steps', () => {
  it('does a step once, and again when an input changed', async () => {
    const folder = tempFolder()
    const runs: string[] = []
    expect(await runStep(writing(folder, ['a'], runs), folder)).toBe(true)
    expect(await runStep(writing(folder, ['a'], runs), folder)).toBe(false)
    expect(await runStep(writing(folder, ['b'], runs), folder)).toBe(true)
    expect(runs).toEqual(['a', 'b'])
  })

  it('does it again when an output is gone or cut short', async () => {
    const folder = tempFolder()
    const runs: string[] = []
    const step = writing(folder, ['abc'], runs)
    await runStep(step, folder)
    fs.rmSync(step.outputs[0]!)
    expect(await runStep(step, folder)).toBe(true)
    fs.writeFileSync(step.outputs[0]!, 'a')
    expect(await runStep(step, folder)).toBe(true)
    expect(runs).toHaveLength(3)
  })

  it('is never fresh without its outputs, even if it has not made them', async () => {
    const folder = tempFolder()
    const step: Step = { ...writing(folder, ['a'], []), run() {} }
    await runStep(step, folder)
    expect(isFresh(step, folder)).toBe(false)
  })

  it('does a step that failed again', async () => {
    const folder = tempFolder()
    const runs: string[] = []
    const step = writing(folder, ['a'], runs)
    await runStep(step, folder)
    const failing: Step = {
      ...step,
      inputs: ['b'],
      run() {
        throw new Error('stopped')
      },
    }
    await expect(runStep(failing, folder)).rejects.toThrow('stopped')
    expect(isFresh(step, folder)).toBe(false)
    expect(await runStep(step, folder)).toBe(true)
  })
})

describe('what steps are keyed on', () => {
  const within = (files: string[], folders: RegExp): string[] => files.filter((file) => folders.test(file))

  it('is for the page neither the school nor the test runner', () => {
    expect(within(pageSources(), /^(src\/school|tools\/testing|tests)\//)).toEqual([])
    expect(pageSources()).toEqual(expect.arrayContaining(['src/runtime/local/worker.ts', 'src/course/lesson/load.ts']))
  })

  it('is for the command neither the lessons, the docs nor the test runner', () => {
    const sources = collectSources(ROOT, ['tools/command.ts'])
    expect(within(sources, /^(lessons|docs|tools\/testing|tests)\//)).toEqual([])
    const bundled = JSON.parse(fs.readFileSync(path.join(CACHE, 'command/sources.json'), 'utf8')) as string[]
    expect(bundled.filter((file) => !sources.includes(file.split('?')[0]!))).toEqual(['package-lock.json'])
  })
})

describe('exclusively', () => {
  it('runs one after the other', async () => {
    const folder = tempFolder()
    const seen: string[] = []
    let release!: () => void
    const held = new Promise<void>((resolve) => {
      release = resolve
    })
    const first = exclusively(
      'work',
      async () => {
        seen.push('first in')
        await held
        seen.push('first out')
      },
      folder,
    )
    const second = exclusively(
      'work',
      async () => {
        seen.push('second in')
      },
      folder,
    )
    release()
    await Promise.all([first, second])
    expect(seen).toEqual(['first in', 'first out', 'second in'])
  })

  it('waits for another process, and takes over when that is killed', async () => {
    const folder = tempFolder()
    const program = `
      import { exclusively } from ${JSON.stringify(new URL('../../tools/mutex.ts', import.meta.url))}
      await exclusively('work', () => new Promise((end) => process.on('message', end).send('in')), process.argv[1])`
    const holder = spawn(process.execPath, ['--input-type=module', '--eval', program, folder], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    onTestFinished(() => void holder.kill('SIGKILL'))
    await once(holder, 'message')
    const seen: string[] = []
    const waiting = exclusively('work', async () => void seen.push('in'), folder)
    seen.push('killed')
    holder.kill('SIGKILL')
    await waiting
    expect(seen).toEqual(['killed', 'in'])
  })

  it('lets the next one in after work that failed', async () => {
    const folder = tempFolder()
    const fail = (message: string) => exclusively('work', () => Promise.reject(new Error(message)), folder)
    await expect(fail('first')).rejects.toThrow('first')
    await expect(fail('second')).rejects.toThrow('second')
  })
})
