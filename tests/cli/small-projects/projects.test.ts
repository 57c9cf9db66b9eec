import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { formatFindingLocation } from '../../../src/contract/doctor.ts'
import { examineProject } from '../../../src/lab/doctor/examine.ts'
import { resolveServices } from '../../../src/lab/packages/site.ts'
import { preinstalledPackages } from '../../../src/node/packages/preinstalled.ts'
import { faultline, folder } from '../faultline.ts'

/** A project in one of the YAML files beside this one. Each has `findings`, or a `command`. */
interface Project {
  /** Added to the `files` at the top of the YAML file. null removes one of those. */
  files?: Record<string, string | null>
  /** A pattern for each finding of `doctor --no-start`, as `KIND FILE:LINE: MESSAGE WAY-OUT`. This starts no Python. */
  findings?: string[]
  /** The arguments of `faultline`, which runs in the project's folder. */
  command?: string[]
  code?: number
  /** Patterns for its output. */
  prints?: string[]
  /**
   * Follows the advice in the output. In this project's command and files, $1 and so on stand for the groups that
   * `prints` has captured.
   */
  next?: Project
}

const sandbox = await preinstalledPackages()
const site = { here: [...sandbox.values()], packages: [], get: () => Promise.reject(new Error('nothing is fetched')) }

async function findingsIn(files: Record<string, string>): Promise<string[]> {
  const { findings } = await examineProject(files, (lab) => resolveServices(files, lab, site, 'project'), {
    sandbox,
    exists: (path) => Object.keys(files).some((name) => `${name}/`.startsWith(`${path}/`)),
  })
  return findings.map((one) => `${one.kind} ${formatFindingLocation(one)}: ${one.message} ${one.wayOut}`)
}

async function check(
  shared: Project['files'],
  { files: own, findings, command, code = 0, prints = [], next }: Project,
) {
  const files = Object.fromEntries(
    Object.entries({ ...shared, ...own }).filter((entry): entry is [string, string] => entry[1] !== null),
  )
  if (!command) return expect(await findingsIn(files)).toEqual(findings!.map((one) => expect.stringMatching(one)))
  const project = folder(files)
  try {
    const ended = await faultline(project.dir, ...command)
    const output = ended.stdout + ended.stderr
    for (const pattern of prints) expect(output).toMatch(new RegExp(pattern))
    expect(ended.code, output).toBe(code)
    if (next)
      await check(
        files,
        withAdvice(
          next,
          prints.flatMap((one) => new RegExp(one).exec(output)!.slice(1)),
        ),
      )
  } finally {
    project.remove()
  }
}

const withAdvice = (project: Project, captured: string[]): Project =>
  JSON.parse(JSON.stringify(project), (_, value: unknown) =>
    typeof value === 'string' ? value.replaceAll(/\$([1-9])/g, (_all, n: string) => captured[Number(n) - 1]!) : value,
  ) as Project

// [P33] [P34] [P35] [P41] [P42] The titles cite the rules.
for (const file of readdirSync(import.meta.dirname).filter((name) => name.endsWith('.yaml'))) {
  const { title, files, projects } = parse(readFileSync(new URL(file, import.meta.url), 'utf8')) as {
    title: string
    files?: Project['files']
    projects: Record<string, Project>
  }
  describe(title, () => {
    for (const [name, project] of Object.entries(projects)) it(name, () => check(files, project))
  })
}
