import { launch } from '../src/node/bootstrap/launch.mjs'

// The time limit starts here, because it includes the set-up.
process.env['TEST_BEGAN'] = String(Date.now())
await launch('test-all.ts')
