import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { toFileContent } from '../../../src/contract/files.ts'
import type { Install } from '../../../src/contract/lab.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { createEmptyDeclared, type DeclaredPackages } from '../../../src/lab/packages/declared-packages.ts'
import { evaluateMarker } from '../../../src/lab/packages/markers.ts'
import { readServiceRequirements, readFolderRequirements } from '../../../src/lab/packages/service-requirements.ts'
import { convertPoetrySpecifier } from '../../../src/lab/packages/project-file.ts'
import { readRequirement } from '../../../src/lab/packages/requirement.ts'
import { withSitePackages } from '../../../src/lab/packages/site.ts'
import { readRequirements } from '../../../src/lab/packages/requirements-file.ts'

/** Formats the requested packages: "name[extra]>=1 @file:line". */
const short = ({ asked }: DeclaredPackages): string[] =>
  asked.map(
    ({ name, extras, specifier, place }) =>
      `${name}${extras.length > 0 ? `[${extras.join()}]` : ''}${specifier} @${place.file}:${place.line}`,
  )

function read(files: Files): DeclaredPackages {
  const declared = createEmptyDeclared()
  readRequirements(files, 'requirements.txt', declared)
  return declared
}

describe('[P10] a requirement', () => {
  it.each([
    ['fastapi', 'fastapi', [], '', ''],
    ['Flask_SQLAlchemy ==3.*', 'flask-sqlalchemy', [], '==3.*', ''],
    ['uvicorn[standard, Extra_One]>=0.17.6 , <1', 'uvicorn', ['standard', 'extra-one'], '>=0.17.6,<1', ''],
    ['fastapi (>=0.115.12,<0.116.0)', 'fastapi', [], '>=0.115.12,<0.116.0', ''],
    ['celery~=5.3; python_version < "3.15"', 'celery', [], '~=5.3', 'python_version < "3.15"'],
    ['x==1.0.post1+local', 'x', [], '==1.0.post1+local', ''],
  ])('%s', (text, name, extras, specifier, marker) => {
    expect(readRequirement(text)).toEqual({ name, extras, specifier, marker, url: '' })
  })

  it.each(['', 'two words', '-r other.txt', 'a==', '==1.0'])('%s is none', (text) => {
    expect(readRequirement(text)).toBeNull()
  })

  it.each([
    ['', true],
    ['sys_platform == "win32"', false],
    ['sys_platform != "win32" and python_version >= "3.9"', true],
    ["python_version < '3.11' or (platform_system == 'Linux' and os_name == 'posix')", true],
    ['python_full_version < "3.9.2"', false],
    ['"linux" in sys_platform', true],
    ['platform_machine not in "arm64 aarch64"', true],
    ['extra == "redis"', false],
    ['what is this', true],
  ])('its marker %s', (marker, meant) => {
    expect(evaluateMarker(marker)).toBe(meant)
  })

  it('is brought by an extra', () => {
    expect(evaluateMarker('extra == "Some_Extra" and sys_platform != "win32"', ['other', 'some-extra'])).toBe(true)
    expect(evaluateMarker('extra == "redis"', ['other'])).toBe(false)
  })
})

describe('[P10] requirements.txt', () => {
  it('is read as pip reads it', () => {
    const declared = read({
      'requirements.txt': [
        '\uFEFF# what it needs',
        '-i https://index.example/simple',
        'fastapi==0.95.0  # pinned',
        '',
        'pika \\',
        '  >=1.3 \\',
        '  --hash=sha256:00',
        '-r more/base.txt',
        '-c limits.txt',
        'pywin32; sys_platform == "win32"',
        '--no-binary :all:',
        '"loguru"',
      ].join('\r\n'),
      'more/base.txt': 'redis\n--requirement ../requirements.txt\n-r=deeper.txt',
      'more/deeper.txt': 'rq',
      'limits.txt': 'pika<2\n',
    })
    expect(short(declared)).toEqual([
      'fastapi==0.95.0 @requirements.txt:3',
      'pika>=1.3 @requirements.txt:5',
      'redis @more/base.txt:1',
      'rq @more/deeper.txt:1',
      'loguru @requirements.txt:12',
    ])
    expect([...declared.constraints]).toEqual([['pika', '<2']])
    expect(declared.unread).toEqual([])
  })

  it.each([
    ['UTF-16, as PowerShell writes it', Buffer.from('\uFEFFpika==1.3.2\r\nrq\r\n', 'utf16le')],
    ['UTF-16 the other way round', Buffer.from('\uFEFFpika==1.3.2\r\nrq\r\n', 'utf16le').swap16()],
    ['UTF-16 without its mark', Buffer.from('pika==1.3.2\r\nrq\r\n', 'utf16le')],
    ['a Windows code page', Buffer.from('pika==1.3.2 # für Nachrichten\nrq\n', 'latin1')],
  ])('may be %s', (_what, bytes) => {
    expect(short(read({ 'requirements.txt': toFileContent(new Uint8Array(bytes)) }))).toEqual([
      'pika==1.3.2 @requirements.txt:1',
      'rq @requirements.txt:2',
    ])
  })

  it.each([
    ['git+https://example.org/x.git@main#egg=x', 'is in a repository'],
    ['x @ git+ssh://git@example.org/x.git', 'is in a repository'],
    ['https://example.org/x-1.0-py3-none-any.whl', 'is a file'],
    ['./wheels/x-1.0-py3-none-any.whl', 'is a file'],
    ['fast api', 'is not the name of a package'],
    ['-r base.txt', 'there is no file base.txt'],
  ])('names what cannot be had: %s', (line, message) => {
    const { asked, unread } = read({ 'requirements.txt': `pika\n${line}\n` })
    expect(asked).toHaveLength(1)
    expect(unread).toEqual([
      { place: { file: 'requirements.txt', line: 2 }, message: expect.stringContaining(message) as string },
    ])
  })

  it('-e . is what the project itself asks for', () => {
    const files = {
      'requirements.txt': '-e .[queue]\n',
      'pyproject.toml':
        '[project]\nname = "shop"\ndependencies = ["pika"]\n[project.optional-dependencies]\nqueue = ["rq>=1"]\nother = ["celery"]\n',
    }
    expect(short(read(files))).toEqual(['pika @pyproject.toml:3', 'rq>=1 @pyproject.toml:5'])
  })
})

describe('[P10] a project file', () => {
  const cases: [string, Files, string[]][] = [
    [
      'PEP 621',
      { 'pyproject.toml': '[project]\ndependencies = [\n  "pika>=1",\n  "tomli; python_version < \'3.11\'",\n]\n' },
      ['pika>=1 @pyproject.toml:3'],
    ],
    [
      'Poetry',
      {
        'pyproject.toml':
          '[tool.poetry.dependencies]\npython = "^3.9"\npika = "^1.3.1"\nrq = {version = "~1.2", extras = ["x"]}\nold = {version = "*", python = "<3.10"}\nmaybe = {version = "*", optional = true}\n[tool.poetry.group.dev.dependencies]\npytest-mock = "*"\n',
      },
      ['pika>=1.3.1,<2 @pyproject.toml:3', 'rq[x]>=1.2,<1.3 @pyproject.toml:4'],
    ],
    [
      'Pipenv',
      { Pipfile: '[packages]\npika = "==1.3.2"\nrq = "*"\n[dev-packages]\nblack = "*"\n' },
      ['pika==1.3.2 @Pipfile:2', 'rq @Pipfile:3'],
    ],
  ]
  it.each(cases)('%s', (_what, files, asked) => {
    expect(short(readFolderRequirements(files, ''))).toEqual(asked)
  })

  it('has groups for tests, and a lock', () => {
    const files = {
      'pyproject.toml': '[project]\ndependencies = ["pika"]\n[dependency-groups]\ndev = ["pytest-mock"]\n',
      'uv.lock':
        '[[package]]\nname = "pika"\nversion = "1.3.1"\n[[package]]\nname = "two"\nversion = "1"\n[[package]]\nname = "two"\nversion = "2"\n',
    }
    const declared = readFolderRequirements(files, '', ['dev'])
    expect(short(declared)).toEqual(['pika @pyproject.toml:2', 'pytest-mock @pyproject.toml:4'])
    expect([...declared.constraints]).toEqual([['pika', '==1.3.1']])
  })

  it('of Pipenv has a lock of its own', () => {
    const lock = { default: { pika: { version: '==1.3.1' }, 'rq-x': { ref: 'main' } } }
    expect([
      ...readFolderRequirements({ Pipfile: '[packages]\npika = "*"\n', 'Pipfile.lock': JSON.stringify(lock) }, '')
        .constraints,
    ]).toEqual([['pika', '==1.3.1']])
    expect(readFolderRequirements({ Pipfile: '', 'Pipfile.lock': '{' }, '').unread).toMatchObject([
      { place: { file: 'Pipfile.lock' } },
    ])
  })

  it('says where it is broken', () => {
    expect(
      readFolderRequirements({ 'pyproject.toml': '[project]\ndependencies = [\n  "pika"\n' }, '').unread,
    ).toMatchObject([
      { place: { file: 'pyproject.toml' }, message: expect.stringContaining('not valid TOML') as string },
    ])
  })

  it.each([
    ['^1.2.3', '>=1.2.3,<2'],
    ['^0.89.0', '>=0.89.0,<0.90'],
    ['^0.0.5', '>=0.0.5,<0.0.6'],
    ['^0', '>=0,<1'],
    ['~1', '>=1,<2'],
    ['~=1.2', '~=1.2'],
    ['1.2.*', '==1.2.*'],
    ['>= 1.0, < 2', '>=1.0,<2'],
    ['*', ''],
    ['^1 || ^2', ''],
  ])('a version %s of Poetry', (version, specifier) => {
    expect(convertPoetrySpecifier(version)).toBe(specifier)
  })
})

describe('[P10] what a Dockerfile installs', () => {
  const of = (run: string, more: Files = {}): string[] => {
    const { lab, problems } = readLab({
      'compose.yaml': 'services:\n  api:\n    build: ./api\n    command: python main.py\n',
      'api/Dockerfile': `FROM python:3.12\nWORKDIR /code\nCOPY ./reqs.txt /code/reqs.txt\n${run}\nCOPY . .\n`,
      'api/main.py': '',
      'api/reqs.txt': 'pika\n',
      'api/requirements.txt': 'rq\n',
      ...more,
    })
    expect(problems).toEqual([])
    return short(
      readServiceRequirements(lab!.services[0]!, { 'api/reqs.txt': 'pika\n', 'api/requirements.txt': 'rq\n', ...more }),
    )
  }
  it.each([
    ['RUN pip install --no-cache-dir --upgrade -r /code/reqs.txt', ['pika @api/reqs.txt:1']],
    [
      'RUN pip install --upgrade pip && \\\n    pip install -r reqs.txt "loguru>=0.7" fastapi==0.95',
      ['pika @api/reqs.txt:1', 'loguru>=0.7 @api/Dockerfile:4', 'fastapi==0.95 @api/Dockerfile:4'],
    ],
    [
      'RUN --mount=type=cache,target=/root/.cache python -m pip install celery[redis]',
      ['celery[redis] @api/Dockerfile:4'],
    ],
    ['RUN pip-sync reqs.txt', ['pika @api/reqs.txt:1']],
    ['RUN pip install -U pip setuptools', ['rq @api/requirements.txt:1']],
    ['RUN apt-get update', ['rq @api/requirements.txt:1']],
    ['RUN uv python install 3.12', ['rq @api/requirements.txt:1']],
    [
      'RUN bash -c "if [ $DEV == true ] ; then pip install -r reqs.txt ; else pip install rq ; fi"',
      ['pika @api/reqs.txt:1', 'rq @api/Dockerfile:4'],
    ],
  ])('%s', (run, asked) => {
    expect(of(run).filter((one) => !one.startsWith('pip @'))).toEqual(asked)
  })

  it("a project of a workspace, with the workspace's lock", () => {
    const files = {
      'api/pyproject.toml': '[tool.uv.workspace]\nmembers = ["shop"]\n',
      'api/shop/pyproject.toml': '[project]\nname = "Shop_App"\ndependencies = ["pika>=1"]\n',
      'api/uv.lock': '[[package]]\nname = "pika"\nversion = "1.3.1"\n',
    }
    expect(of('RUN uv sync --frozen --package shop-app', files)).toEqual(['pika>=1 @api/shop/pyproject.toml:3'])
  })

  it.each([
    'RUN uv sync --frozen',
    'RUN pip install poetry && poetry install --no-root',
    'RUN pip install .',
    'RUN poetry export -f requirements.txt -o r.txt && pip install -r /code/r.txt',
  ])('%s', (run) => {
    expect(of(run, { 'api/pyproject.toml': '[project]\ndependencies = ["orders-client"]\n' })).toContain(
      'orders-client @api/pyproject.toml:2',
    )
  })

  it('in another stage, or from a file that is only mounted', () => {
    const files: Files = {
      'compose.yaml': 'services:\n  api: {build: .}\n',
      'app/requirements.txt': 'pika\n',
      'more.txt': 'rq\n',
      'app/main.py': '',
      Dockerfile:
        'FROM python AS builder\nWORKDIR /build\nCOPY app/requirements.txt ./\nRUN pip install -r requirements.txt\nFROM python\nCOPY --from=builder /usr/local /usr/local\nRUN --mount=type=bind,source=more.txt,target=more.txt pip install -r more.txt\nWORKDIR /srv\nCOPY app/main.py .\nCMD python main.py\n',
    }
    expect(short(readServiceRequirements(readLab(files).lab!.services[0]!, files))).toEqual([
      'pika @app/requirements.txt:1',
      'rq @more.txt:1',
    ])
  })

  it.each([
    ['pip install .', true],
    ['pip install -e ".[dev]"', true],
    ['uv sync --frozen', true],
    ['poetry install --no-root', false],
    ['pip install pika', false],
  ])("with the project's own packages in src/: %s", async (run, isOwn) => {
    const files: Files = {
      'compose.yaml': 'services:\n  api: {build: .}\n',
      'pyproject.toml': '[project]\nname = "shop"\n',
      'src/shop/main.py': '',
      Dockerfile: `FROM python\nWORKDIR /srv\nCOPY . .\nRUN ${run}\nCMD uvicorn shop.main:app\n`,
    }
    const { lab } = readLab(files)
    const { services } = await withSitePackages(files, lab!, {
      here: [],
      packages: [],
      get: () => Promise.reject(new Error('none')),
    })
    expect(services[0]!.environment['PYTHONPATH']).toBe(isOwn ? '/srv/src' : undefined)
  })

  it('leaves other commands alone', () => {
    const installs: Install[] | undefined = readLab({
      'compose.yaml': 'services:\n  api:\n    build: .\n    command: python main.py\n',
      'main.py': '',
      Dockerfile: 'FROM python\nRUN apt-get install curl\nRUN mkdir pip\n',
    }).lab!.services[0]!.installs
    expect(installs).toBeUndefined()
  })
})

describe('[P10] the extras and groups that an install command names', () => {
  const POETRY = `[tool.poetry.dependencies]
flask = "*"
redis = {version = "*", optional = true}
[tool.poetry.extras]
cache = ["Redis"]
[tool.poetry.group.prod.dependencies]
gunicorn = "*"
[tool.poetry.group.dev.dependencies]
faker = "*"
`
  const STANDARD = `[project]
dependencies = ["flask"]
optional-dependencies = {cache = ["redis"]}
[dependency-groups]
prod = ["gunicorn"]
dev = ["faker"]
`
  it.each([
    ['poetry install', POETRY, 'flask'],
    ['poetry install --sync --with prod', POETRY, 'flask gunicorn'],
    ['poetry install --only=main,prod -E cache', POETRY, 'flask redis gunicorn'],
    ['uv sync --extra cache --no-group dev', STANDARD, 'flask redis'],
    ['uv sync --all-extras --all-groups', STANDARD, 'flask redis gunicorn faker'],
    ['pdm install -G prod', STANDARD, 'flask gunicorn'],
  ])('%s', (command, project, names) => {
    const files = {
      Dockerfile: `FROM python:3.14\nWORKDIR /app\nCOPY . .\nRUN ${command}\nCMD ["python", "main.py"]\n`,
      'pyproject.toml': project,
      'main.py': '',
    }
    const { asked } = readServiceRequirements(readLab(files).lab!.services[0]!, files)
    expect(asked.map(({ name }) => name).join(' ')).toBe(names)
  })
})

it('[P10] finds the list of an image that installs it by a script, after copying other files', () => {
  const files = {
    Dockerfile: 'FROM python:3.14\nCOPY public /public\nCOPY . .\nRUN bin/install\nCMD ["python", "main.py"]\n',
    'public/robots.txt': '',
    'requirements.txt': 'flask\n',
    'main.py': '',
  }
  expect(short(readServiceRequirements(readLab(files).lab!.services[0]!, files))).toEqual(['flask @requirements.txt:1'])
})
