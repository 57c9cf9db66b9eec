import { Copy, Trash2 } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { Link } from 'wouter'
import { getErrorMessage } from '../../lib/error-message.ts'
import { useAppStores } from '../shared/hooks.tsx'
import type { Project, ProjectCard, Projects } from './stores/types.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, IconButton } from '../design/index.ts'
import type { PlaygroundApp } from './stores/ports.ts'
import styles from './ProjectList.module.css'

const changedText = (ms: number): string =>
  new Date(ms).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })

const KINDS = {
  project: { title: 'Your projects', plural: 'projects', address: '/playground' },
  lesson: { title: 'Your drafts', plural: 'drafts', address: '/write' },
}

/** The learner's projects, or an author's drafts. [U109] A deletion can be undone only while the list is shown, so it asks first. */
export function ProjectList({ kind }: Pick<ProjectCard, 'kind'>) {
  const { title, plural, address } = KINDS[kind ?? 'project']
  const { projects, schoolWork } = useAppStores<PlaygroundApp>()
  const atSchool = kind === 'lesson' ? schoolWork?.lessonDrafts : undefined
  const [cards, setCards] = useState<ProjectCard[] | null>(null)
  const [deleted, setDeleted] = useState<Project[]>([])
  const [doomed, setDoomed] = useState<Pick<ProjectCard, 'id' | 'name'> | null>(null)
  const [problem, setProblem] = useState('')
  const change = useCallback(
    async (work?: (all: Projects) => Promise<void>) => {
      try {
        const all = await projects()
        await work?.(all)
        const show = async () => setCards((await all.list()).filter((card) => card.kind === kind))
        await show()
        setProblem('')
        await atSchool?.sync().then(show)
      } catch (error) {
        setProblem(getErrorMessage(error))
      }
    },
    [projects, kind, atSchool],
  )
  useEffect(() => {
    // Another tab may have changed the projects, or the learner may go back before a new one has opened.
    const refresh = () => void change()
    refresh()
    const left = new AbortController()
    for (const event of ['focus', 'hashchange']) addEventListener(event, refresh, { signal: left.signal })
    return () => left.abort()
  }, [change])

  const duplicate = (id: string) =>
    change(async (all) => {
      const project = await all.read(id)
      if (project !== null) await all.create(project)
    })
  const remove = (id: string) =>
    change(async (all) => {
      const project = await all.read(id)
      await all.remove(id)
      atSchool?.markDeleted(id)
      if (project !== null) setDeleted((others) => [project, ...others])
    })
  const restore = (project: Project) =>
    change(async (all) => {
      await all.restore(project)
      setDeleted((others) => others.filter((other) => other !== project))
    })

  return (
    <section aria-labelledby="projects" aria-busy={cards === null && problem === ''}>
      <h2 id="projects">{title}</h2>
      {problem !== '' && <p role="alert">{problem}</p>}
      {cards?.length === 0 && (
        <p className={styles.soft}>
          None yet. Your {plural} are saved {atSchool ? 'at the school' : 'in this browser'} as you type, and listed
          here.
        </p>
      )}
      <ul className={styles.list}>
        {cards?.map(({ id, name, changed }) => (
          <li key={id} className={styles.row}>
            <Link href={`${address}/${id}`} className={styles.link}>
              <b>{name}</b> <span className={styles.soft}>Changed {changedText(changed)}</span>
            </Link>
            <IconButton label={`Duplicate ${name}`} onPress={() => void duplicate(id)}>
              <Copy />
            </IconButton>
            <IconButton label={`Delete ${name}`} onPress={() => setDoomed({ id, name })}>
              <Trash2 />
            </IconButton>
          </li>
        ))}
      </ul>
      <div role="status">
        {deleted.map((project, i) => (
          <p key={project.id} className={styles.deleted}>
            <span>Deleted {project.name}.</span>
            <Button size="sm" autoFocus={i === 0} onPress={() => void restore(project)}>
              Undo
            </Button>
          </p>
        ))}
      </div>
      {doomed !== null && (
        <DeleteQuestion name={doomed.name} onDelete={() => void remove(doomed.id)} onClose={() => setDoomed(null)} />
      )}
    </section>
  )
}

function DeleteQuestion({ name, onDelete, onClose }: { name: string; onDelete(): void; onClose(): void }) {
  const confirm = () => {
    onClose()
    onDelete()
  }
  const actions = (
    <>
      <Button onPress={onClose}>Keep it</Button>
      <Button variant="danger" onPress={confirm}>
        Delete
      </Button>
    </>
  )
  return (
    <Dialog title={`Delete ${name}?`} role="alertdialog" isOpen onClose={onClose} actions={actions}>
      All of its files will be deleted. You can undo this only until you leave or reload this page.
    </Dialog>
  )
}
