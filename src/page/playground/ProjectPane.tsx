import { useStore } from 'zustand/react'
import { ProjectText } from './ProjectText.tsx'
import type { OpenProject } from './stores/types.ts'
import { ProjectChecks } from './breaks/ProjectChecks.tsx'
import { Sections } from '../lesson/LessonText.tsx'
import { useReadme } from './use-readme.ts'
import { AddSection } from './add/AddSection.tsx'
import { ClusterSection } from './ClusterSection.tsx'
import { PackagesSection } from './packages/PackagesSection.tsx'

/** The pane beside a project's code: ways to extend the project and to break it, and its README. */
export default function ProjectPane({ project }: { project: OpenProject }) {
  const name = useStore(project.card, (card) => card.name)
  const sections = useReadme()
  return (
    <ProjectText name={name}>
      <ClusterSection />
      <AddSection />
      <PackagesSection />
      <ProjectChecks />
      {sections.length > 0 && <Sections sections={sections} untitled="README" />}
    </ProjectText>
  )
}
