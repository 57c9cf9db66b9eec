import { launch } from '../src/node/bootstrap/launch.mjs'

await launch('e2e-webcontainer.ts')
