import type { Group } from '../../src/node/bootstrap/package-groups.mjs'
import { installGroup, stampOf } from '../../src/node/bootstrap/packages.mjs'
import { commandStep } from '../command.ts'
import { redocStep } from '../redoc.ts'
import { clusterStep } from '../sandbox/cluster-step.ts'
import { cryptographyStep } from '../sandbox/cryptography-step.ts'
import { editorProgramsStep, editorSourcesStep } from '../sandbox/editor-step.ts'
import { grpcStep } from '../sandbox/grpc-step.ts'
import {
  compilerVersion,
  engineStep,
  faultlineStep,
  packagesStep,
  stdlibStep,
  wheelsStep,
} from '../sandbox/image-steps.ts'
import { luaStep } from '../sandbox/lua-step.ts'
import { bareManifestStep, manifestStep } from '../sandbox/manifest.ts'
import { modelsStep } from '../sandbox/models-step.ts'
import { npmArchivesStep } from '../sandbox/npm-archives.ts'
import { packsStep } from '../sandbox/packs-step.ts'
import { postgresStep } from '../sandbox/postgres-step.ts'
import { removedModulesStep } from '../sandbox/removed-modules-step.ts'
import { snapshotStep } from '../sandbox/snapshot-step.ts'
import type { Step } from '../steps.ts'
import type { Plan } from './schedule.ts'

const npmStep = (group: Group): Step => ({
  name: `npm packages of the ${group}`,
  inputs: [],
  outputs: [stampOf(group)],
  run: () => installGroup(group),
})

/** The longest chain comes first: the packages, the interpreter, the snapshot. */
export const PLAN: Plan = {
  pagePackages: { step: () => npmStep('page'), runs: 'here' },
  wheels: { step: wheelsStep, runs: 'here' },
  npmArchives: { step: npmArchivesStep, runs: 'here' },
  redoc: { step: redocStep, needs: ['npmArchives'], runs: 'here' },

  packages: { step: packagesStep, needs: ['wheels'], runs: 'alone' },
  stdlib: { step: stdlibStep },
  runtime: { step: faultlineStep },
  grpc: { step: () => grpcStep(compilerVersion()), needs: ['wheels'] },
  engine: { step: engineStep, needs: ['packages'] },
  bareManifest: { step: bareManifestStep, needs: ['engine', 'stdlib', 'runtime', 'grpc'], runs: 'here' },
  snapshot: { step: snapshotStep, needs: ['bareManifest'] },

  packs: { step: packsStep, needs: ['wheels'] },
  postgres: { step: postgresStep, needs: ['npmArchives'] },
  cluster: { step: clusterStep, needs: ['pagePackages'] },
  models: { step: modelsStep, needs: ['npmArchives'] },
  lua: { step: luaStep, needs: ['npmArchives'] },
  cryptography: { step: cryptographyStep },
  removedModules: { step: removedModulesStep, needs: ['wheels'] },
  image: {
    step: manifestStep,
    needs: ['snapshot', 'packs', 'postgres', 'cluster', 'models', 'lua', 'cryptography', 'removedModules'],
    runs: 'here',
  },

  editorPrograms: { step: editorProgramsStep, needs: ['npmArchives'] },
  editor: { step: editorSourcesStep, needs: ['editorPrograms', 'wheels'] },
  toolPackages: { step: () => npmStep('tools'), needs: ['pagePackages'] },
  command: { step: commandStep, needs: ['toolPackages'] },
}
