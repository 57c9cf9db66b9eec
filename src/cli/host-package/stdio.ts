import type { SandboxRuntime } from '../../contract/runtime.ts'
import { Session } from '../../runtime/host/session.ts'
import { serveStdio } from '../../runtime/host/stdio.ts'
import type { FetchFile } from '../../runtime/remote/file-requests.ts'
import { isFrameToken } from '../../runtime/remote/framing.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { printHostError } from '../host/print-addresses.ts'
import { untilInterrupted } from '../../node/interrupt.ts'

/** `faultline-host --stdio`: runs labs for the program that has started this one. */
export async function stdioCommand(
  openRuntime: (fetchFile: FetchFile) => SandboxRuntime,
  anyPort: boolean,
  token = '',
): Promise<number> {
  if (!isFrameToken(token))
    throw new UsageError('--stdio needs a secret token: set FAULTLINE_TOKEN to 16 to 64 random letters and digits')
  const openSession = (fetchFile: FetchFile): Session =>
    new Session(openRuntime(fetchFile), { anyPort, onPublish: (_, refusals) => refusals.forEach(printHostError) })
  const damage = await serveStdio(openSession, token, untilInterrupted())
  if (damage !== null) throw new UsageError(`the host cannot read its input: ${damage}. Restart the host`)
  return OK
}
