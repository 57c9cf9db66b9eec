import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../src/node/system/paths.ts'
import { FOLDER, formatter, pythonFiles, readConfig } from './testing/lint-python.ts'

/**
 * `npm run format`: formats the TypeScript, CSS and Python. With --check, it only lists the files that would change.
 */
const isCheck = process.argv.includes('--check')
const oxfmt = path.join(ROOT, 'node_modules/oxfmt/bin/oxfmt')
const { status } = spawnSync(process.execPath, [oxfmt, isCheck ? '--list-different' : '--write'], {
  cwd: ROOT,
  stdio: 'inherit',
})
let isFormatted = status === 0

const config = readConfig()
const format = formatter(config)
for (const name of pythonFiles(config)) {
  const source = fs.readFileSync(path.join(FOLDER, name), 'utf8')
  const formatted = format(name, source)
  if (formatted === source) continue
  if (isCheck) {
    console.log(`python/${name}`)
    isFormatted = false
  } else fs.writeFileSync(path.join(FOLDER, name), formatted)
}

if (!isFormatted) {
  console.log(
    isCheck ? '\nThe files above are not formatted. Run: npm run format' : '\nSome files could not be formatted.',
  )
  process.exitCode = 1
}
