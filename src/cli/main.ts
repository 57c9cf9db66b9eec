import { enableCompileCache } from '../node/compile-cache.ts'

enableCompileCache()
const { reportCliError } = await import('./output/explain-error.ts')
const { makeProgram } = await import('./program/index.ts')

/** The `faultline` command. Learner code never runs in this process; see sandbox/. */
async function main(argv: string[]): Promise<void> {
  try {
    // Commander would need the version in advance, and in a checkout it takes reading the sources.
    if (argv[0] === '--version' || argv[0] === '-V') {
      const { faultlineVersion } = await import('../node/versions.ts')
      process.stdout.write(`${await faultlineVersion()}\n`)
      return
    }
    await makeProgram((code) => {
      process.exitCode = code
    }).parseAsync(argv, { from: 'user' })
  } catch (error) {
    process.exitCode = reportCliError(error)
  }
}

// The reader has closed the pipe (`| head`). This is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit()
})

await main(process.argv.slice(2))
