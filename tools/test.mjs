import { launch } from '../src/node/bootstrap/launch.mjs'

await launch('test.ts')
