import { FolderX } from 'lucide-react'
import { useCallback } from 'react'
import { Link } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { Button } from '../design/Button.tsx'
import { Message } from '../shared/Message.tsx'
import { Opened } from '../workbench/Opened.tsx'
import { withManualLinks } from '../design/manual-links.tsx'
import type { PlaygroundApp } from './stores/ports.ts'

/** Opens a project of the playground. */
export default function ProjectLoader({ id }: { id: string }) {
  const { openProject } = useAppStores<PlaygroundApp>()
  const open = useCallback(() => openProject(id), [id, openProject])
  return (
    <Opened
      title="Playground"
      open={open}
      failed={(error, again) => (
        <Message
          title="The project could not be opened"
          icon={<FolderX />}
          action={<Button onPress={again}>Try again</Button>}
          other={<Link href="/playground">Go to the playground</Link>}
        >
          {withManualLinks(error.message)}
        </Message>
      )}
    />
  )
}
