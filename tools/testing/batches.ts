/** The names of a suite's batches. Each of its tests has one of them in its title. */
export const numberedBatches = (count: number): string[] => Array.from({ length: count }, (_, i) => `batch-${i + 1}`)

/** Playing a lesson in the browser takes about a minute. */
export const walkBatches = (lessons: number): string[] => numberedBatches(Math.ceil(lessons / 5))
