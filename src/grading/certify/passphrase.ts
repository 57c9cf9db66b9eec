import { createInterface } from 'node:readline/promises'
import { Writable } from 'node:stream'
import { UsageError } from '../../contract/usage-error.ts'

/** Reads the passphrase from FAULTLINE_PASSPHRASE, or asks for it on a terminal without showing it. */
export async function askPassphrase(question: string): Promise<string> {
  const given = process.env['FAULTLINE_PASSPHRASE']
  if (given !== undefined && given !== '') return given
  if (!process.stdin.isTTY)
    throw new UsageError(
      'The signing key needs its passphrase. Set the environment variable FAULTLINE_PASSPHRASE, or run the command in a terminal.',
    )
  process.stderr.write(`${question}: `)
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() })
  const terminal = createInterface({ input: process.stdin, output: silent, terminal: true })
  try {
    return await terminal.question('')
  } finally {
    terminal.close()
    process.stderr.write('\n')
  }
}

/** Asks twice, because a key with a mistyped passphrase could never be used. */
export async function askNewPassphrase(): Promise<string> {
  const passphrase = await askPassphrase('Passphrase for the new key')
  if (passphrase.length < 8) {
    throw new UsageError('The passphrase is too short: use at least 8 characters, or better, several words.')
  }
  if ((await askPassphrase('Repeat the passphrase')) !== passphrase) {
    throw new UsageError('The two passphrases differ. Nothing was changed.')
  }
  return passphrase
}
