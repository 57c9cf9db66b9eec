import fs from 'node:fs'
import { it } from 'vitest'
import * as z from 'zod'
import { ROOT } from '../../src/node/system/paths.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { pin, section } from './pin.ts'
import { linesOf, type Shape } from './read/shape.ts'
import { callsOf } from './read/types.ts'

it("[SC2] a school's routes keep their addresses, who may call them, and their requests", async () => {
  const lines = ROUTES.map(({ method, path, access, body }) => {
    const shape = body && (z.toJSONSchema(body, { io: 'input', unrepresentable: 'any' }) as Shape)
    return section(`${path} ${method}`, [`access: ${access}`, ...(shape ? linesOf('body', shape) : [])])
  })
  await pin('school-requests', lines.toSorted().flat())
})

it("a school's routes keep their responses", async () => {
  const files = fs.globSync('src/school/**/*.ts', { cwd: ROOT, exclude: ['src/school/actions/action.ts'] })
  // An action responds with the same effect as an undo, and with what its steps add to that.
  const routes = [...callsOf('route', files, { method: 'handle' }), ...callsOf('action', files, { method: 'act' })]
  const lines = routes.map(({ text, shape }) => {
    // A path that is computed appears as it is written.
    const [method, path] = ['method', 'path'].map(
      (key) => new RegExp(`\\b${key}(?:: ['\`]?([^'\`,]+))?`).exec(text)![1],
    )
    return section(`${path ?? 'path'} ${method}`, linesOf('response', shape))
  })
  await pin('school-responses', lines.toSorted().flat())
})
