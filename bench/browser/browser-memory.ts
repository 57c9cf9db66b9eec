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
export function processMemory(pid: number): { id: number; type: string; mb: number }[] {
  return withDescendants(pid)
    .map((one) => ({
      id: one,
      type: /--type=([\w-]+)/.exec(read(`/proc/${one}/cmdline`))?.[1] ?? 'browser',
      mb: Number(/^Pss:\s+(\d+)/m.exec(read(`/proc/${one}/smaps_rollup`))?.[1] ?? 0) / 1024,
    }))
    .sort((a, b) => b.mb - a.mb)
}

export const totalMemory = (pid: number): number => processMemory(pid).reduce((sum, { mb }) => sum + mb, 0)

/** The most MB of all the browser's processes, of the page's and of the sandbox's. Each may have its own moment. */
export interface Peaks {
  browser: number
  page: number
  sandbox: number
}

/**
 * Samples the memory until the returned function is called. `pagePid`: the page's process, if it is known. All of a
 * page's sandboxes share a process, which is the largest of the other renderers.
 */
export function watchPeak(pid: number, pagePid?: number): () => Peaks {
  const peaks = { browser: 0, page: 0, sandbox: 0 }
  const sample = (): Peaks => {
    const processes = processMemory(pid)
    peaks.browser = Math.max(
      peaks.browser,
      processes.reduce((sum, { mb }) => sum + mb, 0),
    )
    for (const { id, type, mb } of processes) {
      const part = id === pagePid ? 'page' : 'sandbox'
      if (type === 'renderer') peaks[part] = Math.max(peaks[part], mb)
    }
    return peaks
  }
  const timer = setInterval(sample, EVERY).unref()
  return () => {
    clearInterval(timer)
    return sample()
  }
}
