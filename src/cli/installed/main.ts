import { CACHE, ROOT, UNPACKED_VARIABLE } from './home.ts'
import { unpackedFolder } from './packed/folder.ts'

/** The installed command: unpacks the sandbox if that has not been done yet, and then runs src/cli/main.ts. */
const WITHOUT_SANDBOX = ['new', 'issuer', 'backup', 'restore', 'help', '--help', '-h', '--version', '-V']

const [command = 'help', option] = process.argv.slice(2)
const needsSandbox = !WITHOUT_SANDBOX.includes(command) && option !== '--help' && option !== '-h'

try {
  process.env[UNPACKED_VARIABLE] = needsSandbox ? await unpackedFolder(ROOT, 'sandbox', CACHE) : ROOT
} catch (error) {
  const { reportCliError } = await import('../output/explain-error.ts')
  process.exit(reportCliError(error))
}
await import('../main.ts')
