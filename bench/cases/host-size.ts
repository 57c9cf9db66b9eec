import fs from 'node:fs'
import path from 'node:path'
import { pack } from '../../tools/host/pack.ts'
import { makePackage } from '../../tools/host/package.ts'
import { listFiles } from '../../src/node/system/files.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import type { Bench } from '../kit/bench.ts'

const sizeOf = (folder: string): number =>
  listFiles(folder).reduce((sum, name) => sum + fs.statSync(path.join(folder, name)).size, 0) / 1e6

export const bench: Bench<{ image: boolean }> = {
  name: 'host-size',
  measures: 'the package faultline-host as npm fetches it; `unpacked_mb`, and `programs_mb` of that',
  against: 'nothing',
  unit: 'MB',
  better: 'less',
  budget: null,
  rounds: 1,
  full: { image: true },
  short: { image: false },
  browser: false,
  async measure({ image }) {
    const folder = await makePackage(path.join(CACHE, 'bench', 'faultline-host'), { image })
    const file = await pack(folder, path.join(CACHE, 'bench'))
    return {
      ours: [fs.statSync(file).size / 1e6],
      peer: [],
      extra: { unpacked_mb: sizeOf(folder), programs_mb: sizeOf(path.join(folder, 'dist')) },
    }
  },
}
