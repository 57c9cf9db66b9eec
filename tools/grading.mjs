import { launch } from '../src/node/bootstrap/launch.mjs'

await launch('grading/main.ts')
