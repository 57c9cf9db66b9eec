import { FileArchive, FolderOpen } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { folderToDraft } from '../../authoring/editing/draft.ts'
import { copyDraft, exampleDraft } from '../../authoring/editing/new-drafts.ts'
import { findLessonFolders } from '../../authoring/sharing/import-export-folder.ts'
import type { Files } from '../../contract/files.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import BackupLine from '../device/backup/BackupLine.tsx'
import { useTitle } from '../shared/use-title.ts'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { Button, closableToast, toast, Toasts } from '../design/index.ts'
import { ProjectList } from '../playground/ProjectList.tsx'
import { Templates } from '../playground/Templates.tsx'
import type { Upload } from './stores/authoring.ts'
import { draftFromProject } from './stores/from-project.ts'
import { missingLessonError, readUpload } from './stores/read-upload.ts'
import { Choice, type Option } from './Choice.tsx'
import { useAuthoring } from './context.ts'
import { FilePicker } from './FilePicker.tsx'
import page from '../playground/PlaygroundHome.module.css'
import styles from './Home.module.css'

/** Stores a new draft and opens it, or says why it could not. */
type Start = (make: () => Promise<Files | undefined>) => Promise<void>

/** The first page for authors: ways to begin a lesson, and their drafts. */
export default function Home() {
  useTitle('Write a lesson')
  const authoring = useAuthoring()
  const [, navigate] = useLocation()
  useEffect(() => void authoring.tidy().catch(() => {}), [authoring])
  const closeFailure = useRef(() => {})
  useEffect(() => () => closeFailure.current(), [])
  const start: Start = async (make) => {
    closeFailure.current()
    try {
      const draft = await make()
      if (draft) navigate(`/write/${await authoring.create(draft)}`)
    } catch (error) {
      closeFailure.current = closableToast(getErrorMessage(error), 'failed')
    }
  }
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${page.main}`}>
        <h1>Write a lesson</h1>
        <p className={page.lede}>
          Build a system, break it, and turn what happened into exercises and checks. The editor tests the lesson as you
          write. <Link href="/manual/teaching/authoring/:write-a-lesson-in-the-browser">Read the guide</Link>
        </p>
        <div className={page.columns}>
          <section aria-labelledby="begin">
            <h2 id="begin">Start from a lesson or a project</h2>
            <div className={styles.ways}>
              <p className={styles.example}>
                <Button variant="primary" onPress={() => void start(async () => exampleDraft('My first lesson'))}>
                  Start with a small example
                </Button>
                One service, one check and one mutant (a deliberately buggy solution).
              </p>
              <Copies start={start} />
            </div>
            <h2>Or from a template</h2>
            <Templates create={(make) => start(async () => draftFromProject(await make(), authoring))} />
          </section>
          <div className={page.side}>
            <ProjectList kind="lesson" />
            <OpenFolder start={start} />
            <BackupLine />
          </div>
        </div>
      </main>
      <Toasts />
    </>
  )
}

function Copies({ start }: { start: Start }) {
  const authoring = useAuthoring()
  const { app, library } = authoring
  const [lessons, setLessons] = useState<Option[]>([])
  const [projects, setProjects] = useState<Option[]>([])
  useEffect(() => {
    const say = (error: unknown) => toast(getErrorMessage(error), 'failed')
    library().then(({ sources }) => {
      const cards = app.cards.filter(({ id }) => sources.includes(id))
      setLessons(cards.map(({ id, title, part }) => ({ id, title, group: part.title })))
    }, say)
    app
      .projects()
      .then((all) => all.list())
      .then((cards) => setProjects(cards.flatMap(({ id, name, kind }) => (kind ? [] : { id, title: name }))), say)
  }, [app, library])
  const fromProject = async (id: string) => {
    const project = await (await app.projects()).read(id)
    if (project === null) throw new Error('That project has been deleted.')
    return draftFromProject(project, authoring)
  }
  return (
    <>
      <Choice
        label="A lesson from this course"
        action="Copy the lesson"
        options={lessons}
        onChoose={(id) => void start(async () => copyDraft((await (await library()).filesOf(id))!))}
      />
      <Choice
        label="A project from your playground"
        action="Use the project"
        options={projects}
        onChoose={(id) => void start(() => fromProject(id))}
      />
    </>
  )
}

function OpenFolder({ start }: { start: Start }) {
  const { listUpload } = useAuthoring()
  const [several, setSeveral] = useState<{ upload: Upload; places: string[] } | null>(null)
  const read = async (upload: Upload, place: string) => {
    const folder = await readUpload(upload, place)
    return folderToDraft(folder, { id: folder.id })
  }
  const open = (picked: File[]) =>
    void start(async () => {
      const upload = await listUpload(picked)
      const places = findLessonFolders(upload.entries.map(({ path }) => path))
      if (places.length === 0) throw missingLessonError(upload)
      setSeveral(places.length > 1 ? { upload, places } : null)
      return places.length > 1 ? undefined : read(upload, places[0]!)
    })
  return (
    <section aria-labelledby="open" className={styles.open}>
      <h2 id="open">Open a lesson</h2>
      <div className={styles.buttons}>
        <FilePicker icon={<FolderOpen />} onPick={open}>
          Open a folder
        </FilePicker>
        <FilePicker icon={<FileArchive />} accept=".zip" onPick={open}>
          Open a zip
        </FilePicker>
      </div>
      {several && (
        <Choice
          label={`Lesson in ${several.upload.origin}`}
          action="Open"
          options={several.places.map((place) => ({ id: place, title: place.split('/').slice(-2).join('/') }))}
          onChoose={(place) => void start(() => read(several.upload, place))}
        />
      )}
      <p>
        Opening a lesson here creates a draft. To work through a lesson that you were sent,{' '}
        <Link href="/shared">open it as a learner</Link>.
      </p>
    </section>
  )
}
