import fs from 'node:fs'
import path from 'node:path'
import { REMOVED_MODULES } from '../../src/contract/packs.ts'
import { extractWheelFiles } from '../../src/lab/packages/wheel.ts'
import type { LockedWheel } from '../../src/node/packages/lock-file.ts'
import { sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { packFile } from '../../src/process/image.ts'
import type { Step } from '../steps.ts'
import { wheelPath } from './fetch-wheels.ts'
import { OPTIONAL } from './manifest.ts'
import { compressed } from './packs-step.ts'

const LOCKED: [name: string, version: string, sha256: string][] = [
  ['standard-asynchat', '3.13.0', 'ea0426e75a9782367dc0e0f0f804f9cbb8e6060dbac580bfff520a7deb4fabea'],
  ['standard-asyncore', '3.13.0', 'de5743678b5331d56bbb3bb80a09e2aa49f7779ce3867072ddd79485ff765dca'],
  ['standard-cgi', '3.13.0', '3770017d2e43b4ef94b16b50206aeb3bb33b31429e7f47e9d4c2eeb0c7800902'],
  ['standard-cgitb', '3.13.0', 'f9b12edbb1c9173c874e5c5f201ca3a1d22bac506af8644bcf033ede074b3363'],
  ['standard-distutils', '3.11.9', '9ba3300167f1c95d5a24e9ac2eb323ad6cb146ec0bea703851a7720e8ffd7878'],
  ['standard-imghdr', '3.13.0', '30a1bff5465605bb496f842a6ac3cc1f2131bf3025b0da28d4877d6d4b7cc8e9'],
  ['standard-pipes', '3.13.0', 'cde270ae625064211dbcd1c8f35a540b70d8ccd7443b099a496f8e6a44fed2f3'],
  ['standard-smtpd', '3.13.0', '8f068bb59814f4ccb6463c62098c00964e7d8f55bd7bb160a9bf1f590d2f2901'],
  ['standard-telnetlib', '3.13.0', 'b268060a3220c80c7887f2ad9df91cd81e865f0c5052332b81d80ffda8677691'],
  ['standard-uu', '3.13.0', '35851aa1bf6304d97e936a150dcdcd55739c934904847a33e1ebc793173fbb7c'],
  ['standard-xdrlib', '3.13.0', 'e2e71ef5b358f651292a0b866f5f1a73a336b2cb1c60a3bfa776b5107ae66127'],
  ['zombie-imp', '0.0.4', '6ba08bf13602358c7c39561b939e97bba181c7c5f96ff1b2d707e0f43d9e05a7'],
]

/** CPython's own code of modules that it has dropped, as it is published for later versions. */
export const REMOVED_WHEELS: LockedWheel[] = LOCKED.map(([name, version, sha256]) => ({
  name,
  version,
  sha256,
  file: `${name.replaceAll('-', '_')}-${version}-py3-none-any.whl`,
}))

/** Metadata, tests, and the compilers of Windows. */
const UNUSED = /\.dist-info\/|\/tests\/|(msvc9?|bcpp|cygwinc)compiler\.py$/

/** Makes the archive of python/faultline/patches/older_stdlib/removed_modules.py. */
export function removedModulesStep(): Step {
  const archive = path.join(OPTIONAL, packFile(REMOVED_MODULES))
  return {
    name: 'Modules of earlier Pythons',
    inputs: [sha256File(import.meta.filename)],
    outputs: [archive],
    run() {
      const files = REMOVED_WHEELS.flatMap((wheel) => [
        ...extractWheelFiles(new Uint8Array(fs.readFileSync(wheelPath(wheel)))),
      ])
      writeAtomic(archive, compressed(Object.fromEntries(files.filter(([name]) => !UNUSED.test(name)))))
    },
  }
}
