import { resolveDockerfileName } from '../dockerfile/build.ts'
import { resolvePath } from '../paths.ts'
import { hasLabFile, type LabFiles } from './compose-files.ts'

/**
 * The files in which a program is looked for, in the order of fastapi-cli. Source:
 * https://github.com/fastapi/fastapi-cli, discover.py
 */
const PROGRAMS = ['main.py', 'app.py', 'api.py', 'app/main.py', 'app/app.py', 'app/api.py']
const PORT = 8000

/**
 * The Compose file that a folder without one needs for its single service, and a description of it; null if there is
 * nothing to run.
 */
export function buildDefaultCompose(files: LabFiles, base: string): { compose: string; what: string } | null {
  const textOf = (name: string): string | null => {
    const path = resolvePath(base, name)!
    const text = hasLabFile(files, path) ? files[path] : null
    return typeof text === 'string' ? text : null
  }
  const service = (lines: string): string => `services:\n  app:\n    build: .\n${lines}`
  const ports = (port: number | string): string => `    ports: ["${port}:${port}"]\n`
  const dockerfile = textOf(resolveDockerfileName(files, base))
  if (dockerfile !== null && /^[ \t]*(CMD|ENTRYPOINT)\s/im.test(dockerfile)) {
    const command = /^[ \t]*(CMD|ENTRYPOINT)\s.*/gim
    const port =
      /^[ \t]*EXPOSE\s+(\d+)/im.exec(dockerfile)?.[1] ??
      /(?:--port[=", ]+|0\.0\.0\.0:)(\d+)/.exec(dockerfile.match(command)!.join(' '))?.[1]
    return { compose: service(port ? ports(port) : ''), what: 'the service `app` is what the Dockerfile starts' }
  }
  const program = PROGRAMS.find((name) => textOf(name) !== null)
  if (program === undefined) return null
  const text = textOf(program)!
  const isScript = !/\bFastAPI\s*\(/.test(text) || /^if __name__ == ["']__main__["']/m.test(text)
  if (isScript)
    return { compose: service(`    command: python ${program}\n`), what: `the service \`app\` is python ${program}` }
  return {
    compose: service(`    command: fastapi run ${program} --port ${PORT}\n${ports(PORT)}`),
    what: `the service \`app\` is fastapi run ${program}, on port ${PORT}`,
  }
}
