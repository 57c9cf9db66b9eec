import { Worker } from 'node:worker_threads'
import { expect, it, vi } from 'vitest'
import { grade, upload } from './stated-points.ts'

it('[GR9] a comparison that has failed is a problem in the report, and changes no grade', async () => {
  // The worker runs out of memory instead of responding.
  vi.spyOn(Worker.prototype, 'once').mockImplementationOnce(function (this: Worker) {
    queueMicrotask(() => this.emit('error', new Error('out of memory')))
    return this
  })
  const { code, points, read } = await grade('', upload('Ann', '01-hello', 4))
  expect([code, points]).toEqual([1, ['Ann hello 4']])
  expect(read('index.html')).toContain('could not be compared with each other (out of memory)')
})
