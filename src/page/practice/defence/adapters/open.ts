import { createDefences, type Defences } from '../stores/defences.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { openDefenceLab } from './lab.ts'
import { PROGRAM } from './program.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export const openDefences = (stores: AppStores, ports: LabPorts): Defences =>
  createDefences(stores, { ...ports, openLab: (lesson, files) => openDefenceLab(lesson, files, PROGRAM, ports) })
