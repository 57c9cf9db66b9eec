import { createDefences, type Defences } from '../stores/defences.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { openDefenceLab } from './lab.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

const SOURCES = import.meta.glob<string>('../../../../../python/{authoring,locate,defence}/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const PROGRAM = Object.fromEntries(Object.entries(SOURCES).map(([path, text]) => [path.split('/').at(-1)!, text]))

export const openDefences = (stores: AppStores, ports: LabPorts): Defences =>
  createDefences(stores, { ...ports, openLab: (lesson, files) => openDefenceLab(lesson, files, PROGRAM, ports) })
