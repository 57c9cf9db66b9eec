import { Download, Link2 } from 'lucide-react'
import { Suspense, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand/react'
import { continueEdition, draftToFolder, readDraftNote, withNote } from '../../authoring/editing/draft.ts'
import { findLessonPlaceholders, type Placeholder } from '../../authoring/placeholders.ts'
import { writeLessonLink } from '../../authoring/sharing/link.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { LESSON_ID, type LessonFolder } from '../../contract/lesson-folder.ts'
import { formatProblem } from '../../contract/usage-error.ts'
import { shortName } from '../../course/lesson/lesson-names.ts'
import { readUntrusted } from '../../course/lesson/untrusted/read-folder.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { SecretsChoice } from '../shared/secrets/SecretList.tsx'
import { Dialog } from '../design/Dialog.tsx'
import { Button, InlineCode, plainToast } from '../design/index.ts'
import { TextField } from '../panels/parts/fields.tsx'
import { buildShareUrl } from '../workbench/share/share-url.ts'
import { isProved } from './stores/proof.ts'
import { prepareForLearners } from './stores/published.ts'
import { useDraft, useDraftState } from './context.ts'
import { downloadDraft, saveZip } from './download.ts'
import { lazyPart } from '../design/lazy.tsx'
import styles from './Dialogs.module.css'

const PublishLesson = lazyPart(() => import('../school/teach/PublishLesson.tsx'))

/** The ways in which a draft leaves the page: to a class, to anybody, and to the author's own disk. */
export default function PublishDialog({ onClose }: { onClose(): void }) {
  const draft = useDraft()
  const { school } = useAppStores()
  const files = useStore(draft.files, (state) => state.files)
  const folder = useMemo(() => draftToFolder(files), [files])
  const isSound = useDraftState(({ reading }) => reading.loaded.problems.length === 0)
  const status = useStore(draft.proof, (proof) => (isSound && isProved(proof) ? 'proved' : proof.status))
  const { published = [], upload } = readDraftNote(files)
  const placeholders = findLessonPlaceholders(folder.files)
  const present = () => draft.files.getState().files
  return (
    <Dialog title="Publish" isOpen onClose={onClose} size="md">
      <div className={styles.form}>
        {status !== 'proved' && (
          <p className={styles.warning} role="status">
            {status === 'running'
              ? 'The lesson is still being checked.'
              : status === 'paused' && isSound
                ? 'Checking is paused in the editor.'
                : 'The lesson does not work yet: see the results below its text.'}
          </p>
        )}
        {placeholders.length > 0 && <Unfinished placeholders={placeholders} />}
        <FolderName id={folder.id} />
        {school && placeholders.length === 0 && (
          <section className={styles.section} aria-labelledby="to-class">
            <h3 id="to-class">Give it to a class</h3>
            <Suspense>
              <PublishLesson
                key={folder.id}
                folder={folder}
                published={published}
                ownUpload={upload}
                onUploaded={(id) => void draft.write(withNote(present(), { upload: id }))}
                onPublished={(edition) => void draft.write(continueEdition(present(), edition))}
              />
            </Suspense>
          </section>
        )}
        {placeholders.length === 0 && <Share whole={folder} />}
        <section className={styles.section} aria-labelledby="to-disk">
          <h3 id="to-disk">Keep it, or send it to another author</h3>
          <p>
            The folder <code>lessons/{folder.id}</code> is a full backup, including the solution and any secrets. Open
            it here again, or use it with <code>faultline check</code> and <code>faultline build</code>.
          </p>
          <div className={styles.buttons}>
            <Button size="sm" icon={<Download />} onPress={() => downloadDraft(draft)}>
              Download the folder
            </Button>
          </div>
        </section>
      </div>
    </Dialog>
  )
}

const Unfinished = ({ placeholders }: { placeholders: Placeholder[] }) => (
  <div className={styles.warning} role="alert">
    <p>Learners cannot get the lesson until you replace these placeholders with your own words:</p>
    <ul>
      {placeholders.map(({ file, line, sentence }) => (
        <li key={`${line} ${sentence}`}>
          <code>{`${file}:${line}`}</code> {sentence}
        </li>
      ))}
    </ul>
  </div>
)

/** Learners' work is stored under the folder's name, so another name makes another lesson. */
function FolderName({ id }: { id: string }) {
  const { files, write } = useDraft()
  const [typed, setTyped] = useState(id)
  const rename = (text: string) => {
    setTyped(text)
    if (LESSON_ID.test(text.trim())) write(withNote(files.getState().files, { id: text.trim() }))
  }
  return (
    <details className={styles.folder}>
      <summary>Folder: {id}</summary>
      <TextField label="The lesson’s folder" value={typed} onChange={rename} mono />
      <p role="status">
        {typed.trim() === id
          ? 'Work and grades are stored under this name. Changing it creates a separate lesson.'
          : 'Type PART/LESSON, using letters, digits and hyphens, such as 01-basics/02-errors.'}
      </p>
    </details>
  )
}

function Share({ whole }: { whole: LessonFolder }) {
  const { library } = useDraft()
  const [hasSolution, setSolution] = useState(false)
  const [withSecrets, setWithSecrets] = useState(false)
  const { folder, secrets } = useMemo(
    () => prepareForLearners(whole, library, { hasSolution, withSecrets }),
    [whole, library, hasSolution, withSecrets],
  )
  const path = useMemo(() => writeLessonLink(folder), [folder])
  /** Whatever would keep a learner from opening it; null until it has been read as they will read it. */
  const [problems, setProblems] = useState<SourceProblem[] | null>(null)
  useEffect(() => {
    let isOutdated = false
    void readUntrusted(folder, library.around('')).then((loaded) => isOutdated || setProblems(loaded.problems))
    return () => void (isOutdated = true)
  }, [folder, library])
  const name = shortName(folder.id)
  const copy = (link: string) =>
    void navigator.clipboard?.writeText(link).then(
      () => plainToast('Link copied.'),
      () => plainToast('Select the link, and copy it.'),
    )
  return (
    <section className={styles.section} aria-labelledby="to-anybody">
      <h3 id="to-anybody">Share it with learners</h3>
      <p>
        A shared lesson opens on any Faultline site, marked as someone else’s, and earns no points. Mutants and withheld
        checks are left out.
      </p>
      <SecretsChoice secrets={secrets} isIncluded={withSecrets} onChange={setWithSecrets} />
      {problems?.slice(0, 1).map((problem) => (
        <p key={problem.message} className={styles.warning}>
          The lesson cannot be shared yet. <InlineCode text={formatProblem(problem).replace('\n', '.')} />
        </p>
      ))}
      {problems?.length === 0 && (
        <>
          <label className={styles.option}>
            <input
              type="checkbox"
              checked={hasSolution}
              onChange={() => {
                setSolution(!hasSolution)
                setWithSecrets(false)
              }}
            />
            Let them see the solution
          </label>
          {path === null ? (
            <p>The lesson is too large for a link. Send the file.</p>
          ) : (
            <TextField
              label="Link"
              value={buildShareUrl(path)}
              onChange={() => {}}
              readOnly
              mono
              onFocus={({ target }) => target.select()}
            />
          )}
          <div className={styles.buttons}>
            {path !== null && navigator.clipboard && (
              <Button size="sm" icon={<Link2 />} onPress={() => copy(buildShareUrl(path))}>
                Copy the link
              </Button>
            )}
            <Button
              size="sm"
              icon={<Download />}
              onPress={() => saveZip(`${name}-for-learners`, folder.files, folder.id)}
            >
              Download a file for learners
            </Button>
          </div>
          <p>Learners open the file at {buildShareUrl('/shared')}</p>
        </>
      )}
    </section>
  )
}
