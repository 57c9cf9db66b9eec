import { pageWebContainer } from '../../../src/page/lab/adapters/web-container.ts'
import { conformance } from '../conformance.ts'

/** Uses the real service in the page: `npm run e2e:webcontainer`. */
const loading = pageWebContainer()

Object.assign(globalThis, {
  containerTests: { run: async (name: string) => conformance.find((one) => one.name === name)!.run(await loading) },
})
