import { useShallow } from 'zustand/react/shallow'
import type { LabService } from '../../../contract/lab.ts'
import { useLessonStores, useWorkspace } from '../../lab/index.ts'
import { findSqliteServices } from './sqlite-services.ts'

/** Those of the services that use SQLite. An edit renders nothing again unless it changes them. */
export function useSqliteServices(services: readonly LabService[] = []): LabService[] {
  const { lesson } = useLessonStores()
  return useWorkspace(useShallow(({ files }) => findSqliteServices(services, files, lesson.sitting?.witness.name)))
}
