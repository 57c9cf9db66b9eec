import { ListChecks } from 'lucide-react'
import { useState } from 'react'
import { Button, EmptyState, InlineCode } from '../../design/index.ts'

/** Offers a project its first check. It stays to say why, if that check fails its trial. */
export function NoChecksYet({ addCheck }: { addCheck(): Promise<string> }) {
  const [isTrying, setTrying] = useState(false)
  const [report, setReport] = useState('')
  const add = () => {
    setTrying(true)
    void addCheck()
      .then(setReport)
      .finally(() => setTrying(false))
  }
  return (
    <EmptyState
      icon={<ListChecks />}
      title="No checks yet"
      action={
        <Button variant="primary" size="sm" isDisabled={isTrying} onPress={add}>
          Write the first check
        </Button>
      }
    >
      <InlineCode text="A check is a function such as `def test_orders(lab):` in `checks/test_NAME.py`." />{' '}
      <span aria-live="polite">{isTrying ? 'Trying the check in a fresh lab…' : report}</span>
    </EmptyState>
  )
}
