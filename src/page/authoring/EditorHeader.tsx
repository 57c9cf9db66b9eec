import { Command as CommandIcon, GraduationCap, History, Send } from 'lucide-react'
import { Suspense, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { Brand } from '../shared/Brand.tsx'
import { useIsPhone } from '../shared/use-media-query.ts'
import { Button, IconButton } from '../design/index.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { LayoutSwitch } from '../workbench/LayoutSwitch.tsx'
import { RunControls } from '../workbench/RunControls.tsx'
import { useDraft, useDraftState } from './context.ts'
import { HistoryDialog } from './HistoryDialog.tsx'
import { LearnerTab } from './LearnerTab.tsx'
import { lazyDialog } from '../design/lazy.tsx'
import actions from '../playground/ProjectHeader.module.css'
import header from '../workbench/Header.module.css'

const PublishDialog = lazyDialog(() => import('./PublishDialog.tsx'))

export function EditorHeader() {
  const { id, folder, site } = useDraft()
  const title = useDraftState(({ reading }) => reading.settled.title)
  const isSitting = useDraftState(({ reading }) => reading.loaded.lesson.sitting !== undefined)
  const [dialog, setDialog] = useState<'history' | 'publish' | null>(null)
  const [, navigate] = useLocation()
  const command = useCommand()
  const isPhone = useIsPhone()
  const close = () => setDialog(null)
  return (
    <header className={header.header}>
      <Brand compact={isPhone} />
      <div className={header.crumbs}>
        {folder ? (
          <span className={header.part}>{folder.name}</span>
        ) : (
          <Link href="/write" className={header.part}>
            Drafts
          </Link>
        )}
        <span className={header.slash} aria-hidden="true">
          /
        </span>
        <h1 className={header.title} title={title}>
          {title}
        </h1>
      </div>
      {!isPhone && (
        <>
          <LayoutSwitch />
          <div className={header.run}>
            <RunControls />
          </div>
        </>
      )}
      <div className={actions.actions}>
        {site && <LearnerTab site={site} />}
        {!site && !isSitting && (
          <Button size="sm" variant="quiet" icon={<GraduationCap />} onPress={() => navigate(`/write/${id}/try`)}>
            <span className={actions.word}>Try it as a learner</span>
          </Button>
        )}
        {!folder && (
          <Button size="sm" icon={<Send />} onPress={() => setDialog('publish')}>
            <span className={actions.word}>Publish</span>
          </Button>
        )}
      </div>
      <div className={header.tools}>
        <IconButton label="History of this draft" onPress={() => setDialog('history')}>
          <History />
        </IconButton>
        <IconButton label="Command palette" keys="Ctrl+K" onPress={() => command('palette')}>
          <CommandIcon />
        </IconButton>
      </div>
      {dialog === 'history' && <HistoryDialog onClose={close} />}
      <Suspense>{dialog === 'publish' && <PublishDialog onClose={close} />}</Suspense>
    </header>
  )
}
