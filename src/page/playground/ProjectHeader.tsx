import { Download, PencilLine, Share2 } from 'lucide-react'
import { Suspense, useState } from 'react'
import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import type { OpenProject } from './stores/types.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, IconButton } from '../design/index.ts'
import { useIsPhone } from '../shared/use-media-query.ts'
import { useTitle } from '../shared/use-title.ts'
import { lazyDialog } from '../design/lazy.tsx'
import header from '../workbench/Header.module.css'
import styles from './ProjectHeader.module.css'

const RenameDialog = lazyDialog(() => import('./RenameDialog.tsx'))
const ShareDialog = lazyDialog(() => import('./ShareDialog.tsx'))

/** The project's name in the header, and what can be done with the project as a whole. */
export default function ProjectHeader({ project }: { project: OpenProject }) {
  const name = useStore(project.card, (card) => card.name)
  const command = useCommand()
  const isPhone = useIsPhone()
  const [dialog, setDialog] = useState<'rename' | 'share' | null>(null)
  const close = () => setDialog(null)
  useTitle(name)
  return (
    <>
      <div className={header.crumbs}>
        <Link href="/playground" className={header.part}>
          Playground
        </Link>
        <span className={header.slash} aria-hidden="true">
          /
        </span>
        <h1 className={header.title} title={name}>
          {name}
        </h1>
        <IconButton label="Rename the project" onPress={() => setDialog('rename')}>
          <PencilLine />
        </IconButton>
      </div>
      <div className={styles.actions}>
        {!isPhone && (
          <Button size="sm" variant="quiet" icon={<Download />} onPress={() => command('download')}>
            <span className={styles.word}>Download</span>
          </Button>
        )}
        <Button size="sm" icon={<Share2 />} onPress={() => setDialog('share')}>
          <span className={styles.word}>Share</span>
        </Button>
      </div>
      <Suspense>
        {dialog === 'rename' && <RenameDialog project={project} onClose={close} />}
        {dialog === 'share' && <ShareDialog project={project} onClose={close} />}
      </Suspense>
    </>
  )
}
