import path from 'node:path'
import type { Rolldown } from 'vite'
import { sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { CONTROL_PLANE_FILE } from '../../src/process/image.ts'
import { hashSources, type Step } from '../steps.ts'
import { OPTIONAL } from './manifest.ts'
import { BundledLibraries } from '../notices/libraries.ts'
import { CLUSTER_NOTICES } from '../notices/parts.ts'

const OUTPUT = path.join(OPTIONAL, CONTROL_PLANE_FILE)

/** Bundles Kubernetes for the page's sandbox, whose worker is one script that every lab downloads. */
export function clusterStep(): Step {
  return {
    name: 'Kubernetes',
    inputs: [...hashSources('tools/sandbox/cluster-step.ts'), sha256File(path.join(ROOT, 'package-lock.json'))],
    outputs: [OUTPUT, CLUSTER_NOTICES],
    async run() {
      // Imported here because Vite is slow to load, and most set-ups have nothing to do.
      const { build } = await import('vite')
      const libraries = new BundledLibraries()
      const { output } = (await build({
        configFile: false,
        root: ROOT,
        publicDir: false,
        logLevel: 'warn',
        define: { 'process.env.NODE_ENV': '"production"' },
        plugins: [libraries.plugin()],
        build: {
          write: false,
          target: 'es2024',
          modulePreload: false,
          rolldownOptions: {
            input: path.join(ROOT, 'src/servers/kubernetes/control-plane.ts'),
            preserveEntrySignatures: 'strict',
            output: { format: 'es', codeSplitting: false },
          },
        },
      })) as Rolldown.RolldownOutput
      writeAtomic(OUTPUT, output[0].code)
      writeAtomic(CLUSTER_NOTICES, JSON.stringify(libraries.notices()))
    },
  }
}
