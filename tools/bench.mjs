import { launch } from '../src/node/bootstrap/launch.mjs'

await launch('../bench/main.ts')
