import type { Device } from '../../lib/device.ts'
import { DEFAULT_MEMORY_SETTINGS } from '../engine/memory-settings.ts'
import { labMemory, type LabWithFiles } from '../lab-memory.ts'

/** The memory (MB) of all engines together. With the browser, the page and the editor, a tab then takes about 2 GB. */
const BUDGET = 1000
/** The same on a device that reports more than 8 GB. */
const LARGE_BUDGET = 2500
/** What an engine takes besides its labs, and what a judge's pytest adds to that. */
const [ENGINE, PYTEST] = [150, 100]
/** More judges are not worth it, because each starts pytest and boots a lab of its own. */
const MAX_JUDGES = 3

type Hardware = Pick<Device, 'hardwareConcurrency' | 'deviceMemory'>

const getBudget = ({ deviceMemory = 0 }: Hardware): number => (deviceMemory > 8 ? LARGE_BUDGET : BUDGET)

/** [G3] How many engines may share the checks of a lab, beside the one that runs it. */
export function judgeCount(lab: LabWithFiles, device: Hardware): number {
  const size = labMemory(lab)
  const affordable = Math.floor((getBudget(device) - (ENGINE + size)) / (ENGINE + PYTEST + size))
  const spareCores = Math.max(1, (device.hardwareConcurrency ?? 1) - 1)
  return Math.max(0, Math.min(MAX_JUDGES - 1, spareCores, affordable))
}

/** [G3] Whether the lab's own engine has the memory and a core for a judge as well. */
export function canLabEngineJudge(lab: LabWithFiles, device: Hardware, isRunning: boolean): boolean {
  const size = labMemory(lab)
  // The engine would stop the lab to make room.
  if (isRunning && size > DEFAULT_MEMORY_SETTINGS.largestBesideCheck) return false
  const judges = judgeCount(lab, device) + 1
  const memory = judges * (ENGINE + PYTEST + size) + (isRunning ? size : 0)
  // A single judge without a running lab takes no more than Check would.
  const fits = memory <= getBudget(device) || (judges === 1 && !isRunning)
  return fits && judges <= (device.hardwareConcurrency ?? 1)
}
