import { Unlink } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import type { RunLink } from '../../contract/link.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FOLDER_LINK_ID } from '../shared/stores/reserved-lesson-ids.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { Button } from '../design/Button.tsx'
import { LessonLoader } from '../lesson/LessonLoader.tsx'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { Message } from '../shared/Message.tsx'
import { Opened } from '../workbench/Opened.tsx'
import { withManualLinks } from '../design/manual-links.tsx'
import type { PlaygroundApp } from '../playground/stores/ports.ts'

type Reading =
  | { state: 'reading' }
  | { state: 'failed'; reason: string; help: string }
  | { state: 'read'; link: RunLink }

const importEmbedPage = () => import('./lab-page/EmbedPage.tsx')

/** Reads a link to a run, and opens its lesson or its project. `isEmbedded`: in a frame of somebody's page. */
export function LinkLoader({ text, isEmbedded = false }: { text: string; isEmbedded?: boolean }) {
  const { readLink } = useAppStores<PlaygroundApp>()
  const [reading, setReading] = useState<Reading>({ state: 'reading' })

  useEffect(() => {
    let left = false
    readLink(text).then(
      (link) => {
        if (!left) setReading({ state: 'read', link })
      },
      (error: unknown) => {
        if (!left) setReading({ state: 'failed', ...wordsOf(error) })
      },
    )
    return () => {
      left = true
    }
  }, [text, readLink])

  if (reading.state === 'reading') return <LessonSkeleton title="Shared run" />
  if (reading.state === 'read')
    return reading.link.lesson === FOLDER_LINK_ID ? (
      <FolderRun link={reading.link} isEmbedded={isEmbedded} />
    ) : (
      <LessonLoader id={reading.link.lesson} link={reading.link} />
    )
  return (
    <Message title="This link cannot be opened" icon={<Unlink />}>
      <p>{reading.reason}</p>
      <p>{reading.help}</p>
    </Message>
  )
}

function FolderRun({ link, isEmbedded }: { link: RunLink; isEmbedded: boolean }) {
  const { openSharedFolder } = useAppStores<PlaygroundApp>()
  const open = useCallback(() => openSharedFolder(link, { waits: isEmbedded }), [link, isEmbedded, openSharedFolder])
  return (
    <Opened
      title="Shared run"
      open={open}
      {...(isEmbedded ? { page: importEmbedPage } : {})}
      failed={(error, again) => (
        <Message
          title="This run cannot be opened"
          icon={<Unlink />}
          action={
            <Button variant="primary" onPress={again}>
              Try again
            </Button>
          }
        >
          {withManualLinks(error.message)}
        </Message>
      )}
    />
  )
}

function wordsOf(error: unknown): { reason: string; help: string } {
  const help =
    error instanceof Error && 'help' in error
      ? String(error.help)
      : 'Check the connection to the server that this page came from, and reload.'
  return { reason: getErrorMessage(error), help }
}
