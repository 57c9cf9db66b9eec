import { TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { UPDATED } from '../../../lib/site-update.ts'
import { isPageOutdated } from '../common/page-version.ts'
import { Button } from '../design/Button.tsx'
import { Message } from './Message.tsx'

/** Shown if the whole page has a bug: the error, and a way back. */
export function Broken({ error }: { error: Error }) {
  // [K20] An upgraded school may send what this version cannot read.
  const [isOutdated, setOutdated] = useState(false)
  useEffect(() => void isPageOutdated().then(setOutdated), [])
  return (
    <Message
      title={isOutdated ? UPDATED : 'This page has crashed'}
      icon={<TriangleAlert />}
      action={
        <Button variant="primary" onPress={() => window.location.reload()}>
          Load it again
        </Button>
      }
    >
      Your work is saved. If this happens again, please report it with this message: {error.message}
    </Message>
  )
}
