import type { RequestHandler } from 'msw'
import type { OutsideWorld } from '../../../contract/outside-world.ts'
import * as faultlineWorld from '../../../course/lesson/world-kit.ts'
import { outsideWorld } from '../../../course/lesson/world.ts'

/** [D14] Runs the world.ts of an edition, which the site may no longer have. */
export async function runWorld(script: string): Promise<OutsideWorld> {
  Object.assign(globalThis, { faultlineWorld })
  const address = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))
  try {
    return outsideWorld(((await import(/* @vite-ignore */ address)) as { handlers: RequestHandler[] }).handlers)
  } finally {
    URL.revokeObjectURL(address)
  }
}
