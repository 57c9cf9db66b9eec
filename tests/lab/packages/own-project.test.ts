import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { readOwnProject } from '../../../src/lab/packages/own-project.ts'
import { readSetupCfg, readSetupPy } from '../../../src/lab/packages/setup-files.ts'
import { withSitePackages } from '../../../src/lab/packages/site.ts'
import { readLab } from '../../../src/lab/read-lab.ts'

const SCRIPT = '[project]\nname = "shop"\nversion = "1"\nscripts = {shop = "shop:main"}\n'
const BUILT = `${SCRIPT}[build-system]\n`

async function labOf(lines: string, project: string, code = '') {
  const files: Files = {
    Dockerfile: `FROM python\nWORKDIR /app\n${lines}`,
    'pyproject.toml': project,
    'shop/__init__.py': code,
  }
  return withSitePackages(files, readLab(files).lab!, {
    here: [],
    packages: [],
    get: () => Promise.reject(new Error('none')),
  })
}

describe("[P34] a project's own package", () => {
  it.each([
    ['RUN uv sync\nCMD shop', BUILT, true],
    ['RUN uv sync\nCMD shop', SCRIPT, false],
    ['RUN uv sync --no-install-project\nCMD shop', BUILT, false],
    ['CMD ["uv", "run", "shop"]', BUILT, true],
    ['RUN poetry install --no-root\nCMD shop', BUILT, false],
    ['RUN poetry build && pip install dist/*.whl\nCMD shop', BUILT, true],
    ['RUN pip install .\nCMD python -m shop', '[project]\nname = "shop"', false],
  ])('has metadata after %j: %#', async (lines, project, expected) =>
    expect((await labOf(`COPY . .\n${lines}`, project)).services[0]!.packages !== undefined).toBe(expected),
  )

  it('loses its code if it only points to a stage that is left behind', async () => {
    const copiesAfter = async (option: string) =>
      (await labOf(`COPY . .\nRUN uv sync ${option}\nFROM python\nCOPY --from=0 /app/.venv /v\nCMD shop`, BUILT))
        .services[0]!.copies
    expect(await copiesAfter('--no-editable')).toContainEqual({ from: 'shop', to: '/app/shop' })
    expect(await copiesAfter('')).not.toContainEqual({ from: 'shop', to: '/app/shop' })
  })

  it('says so if only a build can tell its version', async () => {
    const { notes } = await labOf(
      'COPY . .\nRUN pip install .\nCMD shop',
      '[project]\nname = "shop"',
      'import importlib.metadata',
    )
    expect(notes).toContainEqual(expect.stringContaining('pyproject.toml: only a build can tell the version of shop'))
  })

  it('takes its version from the attribute that setup.cfg names', () => {
    const files = {
      'setup.cfg': '[metadata]\nname = shop\nversion = attr: shop.about.VERSION',
      'src/shop/about.py': 'VERSION = "2.1"',
    }
    expect(readOwnProject(files, '')).toMatchObject({ version: '2.1', root: 'src', modules: ['shop'] })
  })

  it('is read alike from setup.py and setup.cfg', async () => {
    const word = fc.stringMatching(/^[a-z]{1,8}$/)
    await fc.assert(
      fc.property(word, fc.array(word), fc.array(word), fc.constantFrom('"', "'"), (name, needs, commands, quote) => {
        const [requires, lines] = [needs.map((one) => `${one}>=1`), commands.map((one) => `${one} = ${name}:main`)]
        const list = (items: string[]): string =>
          `[${items.map((one) => `${quote}${one}${quote}, # name="no"\n`).join('')}]`
        const block = (items: string[]): string => items.map((one) => `\n  ${one}\n# no`).join('')
        const expected = { name, version: '1', requires, entryPoints: lines.map((line) => ['console_scripts', line]) }
        expect(
          readSetupPy(
            `NEEDS = ${list(requires)}\nsetup(name="${name}", version='1', install_requires=NEEDS, entry_points={"console_scripts": ${list(lines)}})`,
          ),
        ).toEqual(expected)
        expect(
          readSetupCfg(
            `[metadata]\nname = ${name}\nversion: 1\n[options]\ninstall_requires =${block(requires)}\n[options.entry_points]\nconsole_scripts =${block(lines)}`,
          ),
        ).toEqual(expected)
      }),
      { seed: 1 },
    )
  })
})
