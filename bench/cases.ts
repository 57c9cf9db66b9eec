import type { Bench } from './kit/bench.ts'
import { ROWS } from './limits/rows.ts'

const LIMITS = ROWS.map(({ name }) => `limits-${name}`)
const SCHOOL = ['class-embedded', 'class-postgres', 'school-embedded', 'school-postgres']

/** All benchmarks by name. Each loads only what it needs. */
export const CASES: Record<string, () => Promise<Bench>> = {
  boot: async () => (await import('./cases/boot.ts')).bench,
  'first-visit': async () => (await import('./cases/first-visit.ts')).bench,
  edit: async () => (await import('./cases/edit.ts')).bench,
  'fresh-world': async () => (await import('./cases/fresh-world.ts')).bench,
  'hops-node': async () => (await import('./cases/hops-node.ts')).bench,
  'hops-chromium': async () => (await import('./cases/hops-chromium.ts')).bench,
  switches: async () => (await import('./cases/switches.ts')).bench,
  'def-endpoints': async () => (await import('./cases/def-endpoints.ts')).bench,
  models: async () => (await import('./cases/models.ts')).bench,
  moments: async () => (await import('./cases/moments.ts')).bench,
  idle: async () => (await import('./cases/idle.ts')).bench,
  check: async () => (await import('./cases/check.ts')).bench,
  verdict: async () => (await import('./cases/verdict.ts')).bench,
  grade: async () => (await import('./cases/grade.ts')).bench,
  memory: async () => (await import('./cases/memory.ts')).bench,
  rollout: async () => (await import('./cases/rollout.ts')).bench,
  page: async () => (await import('./cases/page.ts')).bench,
  'main-thread': async () => (await import('./cases/main-thread.ts')).bench,
  traces: async () => (await import('./cases/traces.ts')).bench,
  completion: async () => (await import('./cases/completion.ts')).bench,
  debug: async () => (await import('./cases/debug.ts')).bench,
  explore: async () => (await import('./cases/explore.ts')).bench,
  redis: async () => (await import('./cases/redis.ts')).bench,
  postgres: async () => (await import('./cases/postgres.ts')).bench,
  kafka: async () => (await import('./cases/kafka.ts')).bench,
  'host-start': async () => (await import('./cases/host-start.ts')).bench,
  'host-hops': async () => (await import('./cases/host-hops.ts')).bench,
  'host-size': async () => (await import('./cases/host-size.ts')).bench,
  'sim-kernel': async () => (await import('./cases/sim-kernel.ts')).bench,
  afternoon: async () => (await import('./cases/afternoon.ts')).bench,
  lessons: async () => (await import('./cases/lessons.ts')).bench,
  locate: async () => (await import('./cases/locate.ts')).bench,
  defence: async () => (await import('./cases/defence.ts')).bench,
  drill: async () => (await import('./cases/drill.ts')).bench,
  exam: async () => (await import('./cases/exam.ts')).bench,
  course: async () => (await import('./cases/course.ts')).bench,
  lighthouse: async () => (await import('./cases/lighthouse.ts')).bench,
  rebuild: async () => (await import('./cases/rebuild.ts')).bench,
  'class-embedded': async () => (await import('./cases/class-page.ts')).classPageBench('embedded'),
  'class-postgres': async () => (await import('./cases/class-page.ts')).classPageBench('postgres'),
  'school-embedded': async () => (await import('./cases/school.ts')).schoolBench('embedded'),
  'school-postgres': async () => (await import('./cases/school.ts')).schoolBench('postgres'),
  ...Object.fromEntries(
    ROWS.map(({ name }) => [`limits-${name}`, async () => (await import('./cases/limits.ts')).limitBench(name)]),
  ),
}

/** Benchmarks that need a package that set-up does not fetch, or that take longer than all others. */
const OPTIONAL = new Set([
  'afternoon',
  'lessons',
  'locate',
  'defence',
  'drill',
  'exam',
  'course',
  'lighthouse',
  'rebuild',
  ...SCHOOL,
  ...LIMITS,
])

/** Names that stand for several. */
export const GROUPS: Record<string, string[]> = {
  hops: ['hops-node', 'hops-chromium'],
  limits: LIMITS,
  school: SCHOOL,
  host: ['host-start', 'host-hops', 'host-size'],
  all: Object.keys(CASES).filter((name) => !OPTIONAL.has(name)),
}

/** Returns the benchmarks that a command line names, in order and without duplicates. */
export function namesOf(words: readonly string[]): string[] {
  const unknown = words.filter((word) => !(word in CASES) && !(word in GROUPS))
  if (unknown.length > 0) {
    throw new Error(
      `there is no benchmark ${unknown.join(', ')}; there are ${Object.keys(CASES).join(', ')}, and ${Object.keys(GROUPS).join(', ')}`,
    )
  }
  return [...new Set(words.flatMap((word) => GROUPS[word] ?? [word]))]
}
