import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import * as z from 'zod'
import { ROOT } from '../../src/node/system/paths.ts'
import { app, course, lesson, SOLUTION, START } from '../cli/course.ts'
import { faultline, folder } from '../cli/faultline.ts'

const SCHEMA = path.join(import.meta.dirname, 'kubernetes/job.schema.json')

interface Job {
  spec: {
    completions: number
    parallelism: number
    template: { spec: { containers: { command: string[]; args: string[] }[] } }
  }
}

describe('[G13] parts of a class', () => {
  const text = fs.readFileSync(path.join(ROOT, 'docs/teaching/GRADING.md'), 'utf8')
  const job = parse(/```yaml\n(apiVersion: batch[^]*?)```/.exec(text)![1]!) as Job

  it('are graded by the Job in the manual, which Kubernetes takes', () => {
    const schema = z.fromJSONSchema(
      JSON.parse(fs.readFileSync(SCHEMA, 'utf8')) as Parameters<typeof z.fromJSONSchema>[0],
    )
    expect(schema.safeParse(job).error?.issues ?? []).toEqual([])
    expect(schema.safeParse({ ...job, spec: { ...job.spec, completion: 8 } }).success).toBe(false)
  })

  it('are all there, each once', () => {
    const {
      completions,
      parallelism,
      template: {
        spec: {
          containers: [container],
        },
      },
    } = job.spec
    // A program in place of npx prints the command that each of its machines runs.
    const bin = folder({ npx: '#!/bin/sh\necho "$@"\n' })
    fs.chmodSync(path.join(bin.dir, 'npx'), 0o755)
    const [command, ...args] = [...container!.command, ...container!.args] as [string, ...string[]]
    const shards = Array.from({ length: completions }, (_, i) => {
      const { stdout } = spawnSync(command, args, {
        encoding: 'utf8',
        env: { PATH: `${bin.dir}:${process.env['PATH']}`, JOB_COMPLETION_INDEX: String(i) },
      })
      return /^faultline grade class --course my-course --withheld my-grading --out results --jobs 2 --shard (\S+)\n$/.exec(
        stdout,
      )?.[1]
    })
    bin.remove()
    expect(shards).toEqual(Array.from({ length: parallelism }, (_, i) => `${i + 1}/8`))
  })

  it('come to the same results as the whole', { timeout: 240_000 }, async () => {
    const compose = lesson()['start/compose.yaml']!
    const programs = {
      anna: SOLUTION,
      ben: START,
      cem: app(', status_code=201', '{"hello": "world"}'),
      dora: 'raise SystemExit(3)\n',
    }
    const { dir, remove } = folder({
      ...course(lesson()),
      ...Object.fromEntries(
        Object.entries(programs).flatMap(([name, program]) => [
          [`class/${name}/greeter/main.py`, program],
          [`class/${name}/compose.yaml`, compose],
        ]),
      ),
    })
    try {
      const results = (out: string): string => fs.readFileSync(path.join(dir, out, 'results.json'), 'utf8')
      const parts = [
        await faultline(dir, 'grade', 'class', '--out', 'parts', '--shard', '2/2'),
        await faultline(dir, 'grade', 'class', '--out', 'parts', '--shard', '1/2'),
      ]
      const graded = parts.map(({ stderr }) => stderr.split(' waiting: ').length - 1)
      expect(graded.reduce((sum, one) => sum + one)).toBe(4)
      expect((await faultline(dir, 'grade', 'class', '--out', 'parts')).stderr).toBe('')
      expect((await faultline(dir, 'grade', 'class', '--out', 'whole')).code).toBe(0)
      expect(results('parts')).toBe(results('whole'))
    } finally {
      remove()
    }
  })
})
