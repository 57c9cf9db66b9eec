import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod/mini'
import type { Files } from '../../contract/files.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { parseJson } from '../../lib/parse-json.ts'

/** The output of npm and of other commands: sites are large, results name learners, and an issuer's keys are secret. */
const IGNORED = [
  'node_modules/',
  'site/',
  'my-site/',
  '/*.zip',
  '/*.tgz',
  '/*.csv',
  '/*.xlsx',
  '/class/',
  '/downloads/',
  'results/',
  '/badges/',
  '/*/private/',
]

const SCRIPTS = { check: 'faultline check', build: 'faultline build', start: 'faultline build --local --open' }
const listed = z.optional(z.object({ faultline: z.optional(z.string()) }))
const manifestSchema = z.object({ dependencies: listed, devDependencies: listed })

const readTemplate = (name: string): string => fs.readFileSync(path.join(BUILT_IN, 'src/cli/new/files', name), 'utf8')
const toPosix = (file: string): string => file.replaceAll(path.sep, '/')

/** [G7] Returns the files that make the course in `dir` a repository. `installed`: the folder of the running Faultline. */
export function listRepositoryFiles(dir: string, installed = BUILT_IN): Files {
  const faultline = findSource(dir, installed)
  const manifest = { private: true, type: 'module', scripts: SCRIPTS, devDependencies: { faultline } }
  return {
    '.gitignore': IGNORED.map((name) => `${name}\n`).join(''),
    'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
    '.github/workflows/check.yml': readTemplate('check.yml'),
    'AGENTS.md': readTemplate('agent-guide.md'),
  }
}

/**
 * Returns the dependency from which this Faultline was installed, without the credentials of its address. A version
 * would not do: a registry may have somebody else's package of this name.
 */
function findSource(dir: string, installed: string): string {
  const project = path.join(installed, '..', '..')
  const manifest = path.join(project, 'package.json')
  const isDependency = path.basename(path.dirname(installed)) === 'node_modules' && fs.existsSync(manifest)
  const { dependencies, devDependencies } =
    (isDependency && manifestSchema.safeParse(parseJson(fs.readFileSync(manifest, 'utf8'))).data) || {}
  const source = dependencies?.faultline ?? devDependencies?.faultline ?? `file:${installed}`
  if (!source.startsWith('file:')) return source.replace(/(?<=https?:\/\/)[^/]*@|\?[^#]*/g, '')
  return `file:${toPosix(path.relative(dir, path.resolve(project, source.slice('file:'.length))))}`
}
