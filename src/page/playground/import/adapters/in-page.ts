import type { ImportProject } from '../stores/import.ts'
import { loadSitePackages } from '../../packages/adapters/packages.ts'
import { importProject } from './import-project.ts'

export const importInPage: ImportProject = (source, watcher) =>
  importProject(source, watcher, {
    fetch: (url, init) => fetch(url, init),
    now: () => Date.now(),
    language: navigator.language,
    site: () => loadSitePackages('project'),
  })
