import { Clapperboard, Image } from 'lucide-react'
import { Suspense, useState, type MouseEvent } from 'react'
import { canEdit, useWorkspace } from '../lab/index.ts'
import { ProjectChecks } from '../playground/breaks/ProjectChecks.tsx'
import { useIsPhone } from '../shared/use-media-query.ts'
import { Button, Tabs, toast } from '../design/index.ts'
import { followProseLink } from '../lesson/prose-links.ts'
import { LazyPackageNotices } from '../playground/packages/LazyPackageNotices.tsx'
import { PackagesSection } from '../playground/packages/PackagesSection.tsx'
import { AddSection } from '../playground/add/AddSection.tsx'
import { addPicture, PICTURE_TYPES } from './stores/pictures.ts'
import { useDraft } from './context.ts'
import { CountedFiles } from './CountedFiles.tsx'
import { FilePicker } from './FilePicker.tsx'
import { Mutations } from './Mutations.tsx'
import { Preview } from './Preview.tsx'
import { Promises } from './Promises.tsx'
import { ProofTable } from './ProofTable.tsx'
import { RecordDialog } from './RecordDialog.tsx'
import prose from '../design/Prose.module.css'
import pane from '../workbench/Pane.module.css'
import styles from './Editor.module.css'

/** The pane beside a draft's files: its preview or the tools, and below them the table of `faultline check`. */
export function DraftPane() {
  const draft = useDraft()
  const isPhone = useIsPhone()
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const [tab, setTab] = useState('preview')
  const [isRecording, setRecording] = useState(false)
  const onClick = (event: MouseEvent<HTMLElement>) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    // Predictions work only for a learner.
    if (link !== null && (link.matches('[data-predict]') || followProseLink(link, draft))) event.preventDefault()
  }
  const tools = (
    <article className={prose.prose} onClick={onClick} aria-label="Tools">
      <Mutations />
      <CountedFiles />
      <Promises />
      <Suspense>
        <ProjectChecks />
      </Suspense>
      <AddSection />
      <PackagesSection />
    </article>
  )
  return (
    <div className={pane.pane}>
      {isPhone && <LazyPackageNotices />}
      <Tabs
        label="Beside the files"
        className={styles.tabs!}
        selected={tab}
        onSelect={setTab}
        items={[
          { id: 'preview', title: 'Lesson', content: <Preview onClick={onClick} />, keepsState: true },
          { id: 'tools', title: 'Tools', content: tools },
        ]}
        tools={
          <div className={styles.adding}>
            <Button size="sm" icon={<Clapperboard />} isDisabled={!isEditable} onPress={() => setRecording(true)}>
              Add from the lab
            </Button>
            <FilePicker
              size="sm"
              variant="quiet"
              icon={<Image />}
              accept={PICTURE_TYPES.join()}
              isDisabled={!isEditable}
              onPick={([file]) => void addPicture(draft, file!).then(toast)}
            >
              Picture
            </FilePicker>
          </div>
        }
      />
      <ProofTable onMutate={() => setTab('tools')} />
      {isRecording && <RecordDialog onClose={() => setRecording(false)} />}
    </div>
  )
}
