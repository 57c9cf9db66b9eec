import { launch } from '../src/cli/bootstrap/launch.mjs'

await launch('release/main.ts')
