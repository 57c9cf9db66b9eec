import { Unlink } from 'lucide-react'
import { useCallback } from 'react'
import type { RunLink } from '../../contract/link.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FOLDER_LINK_ID } from '../shared/stores/reserved-lesson-ids.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { LessonLoader } from '../lesson/LessonLoader.tsx'
import { useLoaded } from '../shared/use-loaded.ts'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { Message } from '../shared/Message.tsx'
import { Opened } from '../workbench/Opened.tsx'
import { withManualLinks } from '../design/manual-links.tsx'
import type { PlaygroundApp } from '../playground/stores/ports.ts'

const importEmbedPage = () => import('./lab-page/EmbedPage.tsx')

/** Reads a link to a run, and opens its lesson or its project. `isEmbedded`: in a frame of somebody's page. */
export function LinkLoader({ text, isEmbedded = false }: { text: string; isEmbedded?: boolean }) {
  const { readLink } = useAppStores<PlaygroundApp>()
  const { data: reading } = useLoaded(
    useCallback(() => readLink(text).then((link) => ({ link }), wordsOf), [text, readLink]),
  )
  if (reading === undefined) return <LessonSkeleton title="Shared run" />
  if ('link' in reading)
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
        <Message title="This run cannot be opened" icon={<Unlink />} onRetry={again}>
          {withManualLinks(error.message)}
        </Message>
      )}
    />
  )
}

function wordsOf(error: unknown): { reason: string; help: string } {
  const help =
    error instanceof Error && 'help' in error ? String(error.help) : 'Check your connection to this site, and reload.'
  return { reason: getErrorMessage(error), help }
}
