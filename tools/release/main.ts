import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import manifest from '../../package.json' with { type: 'json' }
import { INDEX_SETTING } from '../../src/contract/packages.ts'
import { getErrorMessage } from '../../src/lib/error-message.ts'
import { fail, run } from '../../src/node/bootstrap/run.mjs'
import { listOwnFiles, readContents, writeOwnFiles } from '../../src/node/output/own-files.ts'
import { replaceFolder, sha256File } from '../../src/node/system/files.ts'
import { CACHE, DIST, ROOT } from '../../src/node/system/paths.ts'
import { faultlineVersion } from '../../src/node/versions.ts'
import { SITE } from '../../src/publish/site/site-folder.ts'
import { allJobs, named } from '../testing/jobs.ts'
import { runGroup } from '../testing/run-group.ts'
import { requireCompleteRun, requireOwnCommit, requirePublishedEdition } from './conditions.ts'

const { version } = manifest

/** How long the jobs nearest to late fixes may take. */
const FIX_MINUTES = 15

/** Gives all reasons at once. */
function requireConditions(results: string): void {
  const reasons: string[] = []
  for (const condition of [
    () => requireCompleteRun(ROOT, allJobs(), results),
    () => requirePublishedEdition(ROOT),
    () => requireOwnCommit(ROOT, version),
  ]) {
    try {
      condition()
    } catch (error) {
      reasons.push(getErrorMessage(error))
    }
  }
  if (reasons.length > 0) throw new Error(reasons.join('\n\n'))
}

async function tool(script: string, ...args: string[]): Promise<void> {
  if ((await run(process.execPath, [path.join(ROOT, script), ...args])) !== 0)
    throw new Error(`No release: ${script} has failed. The reason is printed above.`)
}

/** The complete run tests a package that is compressed less, to save time. This tests the file that users get. */
async function testPackage(file: string): Promise<void> {
  console.log(`Testing ${path.basename(file)} ...`)
  process.env['TEST_PACKAGE'] = file
  const jobs = named(allJobs(), ['cli/installed', 'tools/package-contents']).filter(
    ({ name }) => !name.endsWith('/from-source'),
  )
  const failures = (await runGroup(jobs, new AbortController().signal)).flatMap((outcome) => outcome.failures)
  if (failures.length > 0) throw new Error(`No release: the package fails its tests.\n${failures.join('\n')}`)
}

/** `npm run release`: writes the packages and the site into release/. */
async function release(): Promise<void> {
  const { results } = parseArgs({ options: { results: { type: 'string', default: '.cache/results.tsv' } } }).values
  requireConditions(results)
  const since = requireCompleteRun(ROOT, allJobs(), results)
  if (since !== undefined) {
    console.log(`The complete run began on commit ${since.slice(0, 8)}. Testing what has changed since ...`)
    await tool('tools/test.ts')
    await tool('tools/test-all.ts', '--since', since, '--minutes', String(FIX_MINUTES))
  }
  const next = path.join(CACHE, 'release')
  fs.rmSync(next, { recursive: true, force: true })
  await tool('tools/package.ts', '--out', next)
  await tool('tools/host.ts', '--out', next)
  await testPackage(path.join(next, `faultline-${version}.tgz`))
  const sums = fs.readdirSync(next).map((name) => `${sha256File(path.join(next, name))}  ${name}\n`)
  fs.writeFileSync(path.join(next, 'SHA256SUMS'), sums.join(''))
  await tool('tools/build.ts')
  // dist/ may have files that no build has made.
  writeOwnFiles(path.join(next, 'site'), SITE, readContents(DIST, [...listOwnFiles(DIST, SITE), INDEX_SETTING]))
  // The sources may have been edited during the build.
  requireConditions(results)
  const names = fs.readdirSync(next)
  replaceFolder(next, path.join(ROOT, 'release'))
  console.log(`\nFaultline ${await faultlineVersion()} is in release/: ${names.join(', ')}.\nIts tag is v${version}.`)
}

await release().catch(fail)
