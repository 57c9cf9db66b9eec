import path from 'node:path'
import { writeAtomic } from '../../src/node/system/files.ts'
import { readNpmPackage } from '../../src/node/system/npm-package.ts'
import { LUA_FILE } from '../../src/process/lua.ts'
import type { Step } from '../steps.ts'
import { OPTIONAL } from './manifest.ts'
import { LUA } from './npm-archives.ts'

export function luaStep(): Step {
  const output = path.join(OPTIONAL, LUA_FILE)
  return {
    name: 'Lua',
    inputs: [LUA.name, LUA.integrity],
    outputs: [output],
    run: () => writeAtomic(output, readNpmPackage(LUA)('package/dist/liblua5.1.wasm')),
  }
}
