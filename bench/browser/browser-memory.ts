import fs from 'node:fs'

/** Milliseconds between two samples. Each walks the page tables of all processes, so more would slow the browser. */
const EVERY = 1000

export const read = (file: string): string => {
  try {
    return fs.readFileSync(file, 'utf8')
  } catch {
    // The process has ended.
    return ''
  }
}

export function withDescendants(pid: number): number[] {
  const threads = fs.existsSync(`/proc/${pid}`) ? fs.readdirSync(`/proc/${pid}/task`) : []
  const children = threads.flatMap((thread) => read(`/proc/${pid}/task/${thread}/children`).match(/\d+/g) ?? [])
  return [pid, ...children.flatMap((child) => withDescendants(Number(child)))]
}

/** The proportional memory (PSS, so only on Linux) of a process and each of its descendants, in MB, largest first. */
export function processMemory(pid: number): { type: string; mb: number }[] {
  return withDescendants(pid)
    .map((one) => ({
      type: /--type=([\w-]+)/.exec(read(`/proc/${one}/cmdline`))?.[1] ?? 'browser',
      mb: Number(/^Pss:\s+(\d+)/m.exec(read(`/proc/${one}/smaps_rollup`))?.[1] ?? 0) / 1024,
    }))
    .sort((a, b) => b.mb - a.mb)
}

export const totalMemory = (pid: number): number => processMemory(pid).reduce((sum, { mb }) => sum + mb, 0)

/** Samples the total memory until the returned function is called, which gives the highest figure. */
export function watchPeak(pid: number): () => number {
  let peak = 0
  const sample = (): number => (peak = Math.max(peak, totalMemory(pid)))
  const timer = setInterval(sample, EVERY).unref()
  return () => {
    clearInterval(timer)
    return sample()
  }
}
