import { createRoot } from 'react-dom/client'
import type { Secret } from './stores/redaction.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'
import { SecretList } from './SecretList.tsx'

type Answer = 'include' | 'replace' | 'cancel'

interface Question {
  /** What would hold the secrets, such as "link". */
  what: string
  /** Why it cannot have stand-ins instead, if it cannot. */
  whyWhole?: string
}

/** [PG22] Asks whether a link or a download may hold these secrets. Commands ask it, so it has a root of its own. */
export function askAboutSecrets(secrets: readonly Secret[], { what, whyWhole }: Question): Promise<Answer> {
  const root = createRoot(document.createElement('div'))
  const { promise, resolve } = Promise.withResolvers<Answer>()
  const answer = (given: Answer) => () => {
    root.unmount()
    resolve(given)
  }
  root.render(
    <Dialog
      title={`Include your secrets in this ${what}?`}
      isOpen
      onClose={answer('cancel')}
      actions={
        <>
          <Button onPress={answer('include')}>Include them</Button>
          <Button variant="primary" onPress={answer(whyWhole ? 'cancel' : 'replace')}>
            {whyWhole ? 'Cancel' : 'Leave them out'}
          </Button>
        </>
      }
    >
      <p>
        These values look like passwords, keys or private addresses, and anybody who gets the {what} could read them.{' '}
        {whyWhole ?? `If you leave them out, the ${what} has placeholders instead. Your own files stay as they are.`}
      </p>
      <SecretList secrets={secrets} />
    </Dialog>,
  )
  return promise
}
