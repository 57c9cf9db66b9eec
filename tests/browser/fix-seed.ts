import type { Page } from './test.ts'

/** Gives the page the same ids after each load, and so a defence or an incident the same seed in each run of the test. */
export const fixSeed = (page: Page) =>
  page.addInitScript(() => {
    const random = crypto.getRandomValues.bind(crypto)
    let count = 0
    crypto.getRandomValues = (bytes) => {
      if (!(bytes instanceof Uint8Array) || bytes.length !== 12) return random(bytes)
      new DataView(bytes.buffer).setUint32(0, ++count)
      return bytes
    }
  })
