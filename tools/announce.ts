import type { RunningServer } from '../src/publish/site/serve.ts'

/** The message of `npm start` once the server runs. `wanted` is the port that it tried first. */
export function announcement({ url, port }: Pick<RunningServer, 'url' | 'port'>, wanted: number): string {
  const moved = `  Port ${wanted} is in use (another Faultline?), so this one is on port ${port}. Settings and progress are stored per port.\n`
  return `\n${port === wanted ? '' : moved}  Faultline is at ${url}\n  Press Ctrl-C to stop.`
}
