import { TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { UPDATED } from '../../lib/site-update.ts'
import { isPageOutdated } from './page-version.ts'
import { Button } from '../design/Button.tsx'
import type { Failed } from '../design/Guard.tsx'
import { LoadError } from '../design/renewable-lazy.tsx'
import { Message } from './Message.tsx'

/** Shown if the whole page has a bug or did not load: the error, and a way back. */
export function Broken({ error, retry }: Failed) {
  // [K20] An upgraded school may send what this version cannot read.
  const [isOutdated, setOutdated] = useState(false)
  useEffect(() => void isPageOutdated().then(setOutdated), [])
  const isMissing = error instanceof LoadError
  return (
    <Message
      title={isOutdated ? UPDATED : isMissing ? 'This page did not load' : 'This page has crashed'}
      icon={<TriangleAlert />}
      action={
        <>
          <Button variant="primary" onPress={() => window.location.reload()}>
            Load it again
          </Button>
          {!isOutdated && <Button onPress={retry}>Try again without reloading</Button>}
        </>
      }
    >
      {isMissing
        ? 'Check your connection to this site.'
        : `Your work is saved. If this happens again, please report it with this message: ${error.message}`}
    </Message>
  )
}
