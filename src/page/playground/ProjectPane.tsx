import type { MouseEvent } from 'react'
import { useStore } from 'zustand/react'
import { useLessonStores } from '../lab/index.ts'
import type { OpenProject } from './stores/types.ts'
import { ProjectChecks } from './breaks/ProjectChecks.tsx'
import { Sections } from '../lesson/LessonText.tsx'
import { OpeningHeading } from '../lesson/OpeningHeading.tsx'
import { PANE_ATTRIBUTE } from '../workbench/panes.ts'
import { followProseLink } from '../lesson/prose-links.ts'
import { useReadme } from './use-readme.ts'
import { AddSection } from './add/AddSection.tsx'
import { ClusterSection } from './ClusterSection.tsx'
import { PackagesSection } from './packages/PackagesSection.tsx'
import prose from '../design/Prose.module.css'

/** The pane beside a project's code: ways to extend the project and to break it, and its README. */
export default function ProjectPane({ project }: { project: OpenProject }) {
  const stores = useLessonStores()
  const name = useStore(project.card, (card) => card.name)
  const sections = useReadme()
  const onClick = (event: MouseEvent<HTMLElement>) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    if (link !== null && followProseLink(link, stores)) event.preventDefault()
  }
  return (
    <article
      className={prose.prose}
      onClick={onClick}
      tabIndex={-1}
      aria-label={`About ${name}`}
      {...{ [PANE_ATTRIBUTE]: 'prose' }}
    >
      <OpeningHeading title={name} />
      <ClusterSection />
      <AddSection />
      <PackagesSection />
      <ProjectChecks />
      {sections.length > 0 && <Sections sections={sections} untitled="README" />}
    </article>
  )
}
