import type { ProcessSpec } from '../contract/process.ts'
import { toPythonCommand } from './command-line.ts'
import { getTopLevelName, listOwnNames, listSources } from './program-sources.ts'

/**
 * The modules imported before a program starts, so that no process spends time on them. Each interpreter holds its own
 * copy of them, so a program gets the smallest memory image that serves it. Most services need only `first`. `more` is
 * a third larger. `service` and `database` are downloaded for the first program that needs them.
 */
export type Preloaded = 'first' | 'service' | 'more' | 'database'

export const BASE_MODULES = words(`
abc array ast asyncio asyncio.runners base64 bisect calendar codecs collections collections.abc concurrent.futures configparser contextlib
contextvars copy dataclasses datetime decimal email.message email.parser email.utils enum errno fnmatch fractions functools gc gettext glob
hashlib heapq hmac html http http.client http.cookies importlib.metadata importlib.resources inspect io ipaddress itertools json keyword
linecache locale logging logging.config logging.handlers math mimetypes numbers operator os pathlib pickle platform queue quopri random re
reprlib secrets select selectors shlex shutil signal socket sqlite3 ssl stat string struct subprocess sys sysconfig tempfile textwrap
threading time token tokenize traceback types typing unicodedata urllib.parse urllib.request _strptime encodings.idna stringprep uuid
warnings weakref zipfile zlib zoneinfo

annotated_types anyio anyio._backends._asyncio click fastapi fastapi.telemetry._asgi fastapi.telemetry._runtime fastapi.middleware.cors
fastapi.responses fastapi.security fastapi.staticfiles h11 httpcore2 httpx2 idna pydantic pydantic_core pydantic._internal._dataclasses pydantic.networks pydantic.types
starlette starlette.middleware.base starlette.responses starlette.routing uvicorn uvicorn.main uvicorn.lifespan.on
uvicorn.lifespan.off uvicorn.logging uvicorn.protocols.http.auto uvicorn.protocols.http.h11_impl uvicorn.middleware.proxy_headers
uvicorn.loops.asyncio uvicorn.protocols.websockets.auto websockets python_multipart email_validator faultline.program.entry_points faultline.tls.public_ca
`)

/** In addition to FIRST: for services that export metrics or speak SQL, but need neither pytest nor an ORM. */
export const SERVICE_MODULES = words('prometheus_client psycopg psycopg.types.json psycopg_pool')

export const EXTRA_MODULES = words(`
argparse cmath csv difflib email.mime.text email.policy getpass graphlib gzip html.parser http.server pprint smtplib statistics timeit
unittest unittest.mock xml.etree.ElementTree

fastapi.templating pydantic_settings multipart jinja2 jwt yaml tenacity stamina structlog prometheus_client

pytest _pytest.cacheprovider _pytest.capture _pytest.debugging _pytest.doctest _pytest.faulthandler _pytest.fixtures _pytest.freeze_support
_pytest.helpconfig _pytest.junitxml _pytest.legacypath _pytest.logging _pytest.monkeypatch _pytest.pastebin _pytest.recwarn
_pytest.reports _pytest.setuponly _pytest.setupplan _pytest.skipping _pytest.stepwise _pytest.terminalprogress _pytest.threadexception
_pytest.tmpdir _pytest.unittest _pytest.unraisableexception _pytest.warnings faultline.lab.plugin
`)

/** In addition to MORE. */
export const DATABASE_MODULES = words(`
greenlet aiosqlite sqlalchemy sqlalchemy.orm sqlalchemy.ext.asyncio sqlalchemy.dialects.sqlite.aiosqlite sqlalchemy.dialects.sqlite.pysqlite sqlmodel
sqlalchemy.dialects.postgresql.psycopg psycopg psycopg.types.json psycopg_pool
sqlalchemy.dialects.postgresql.asyncpg asyncpg sqlalchemy.dialects.postgresql.psycopg2 psycopg2 psycopg2.extras
`)

function words(text: string): string[] {
  return text.trim().split(/\s+/)
}

const MORE_NAMES = new Set(EXTRA_MODULES)
const KNOWN = new Set(['__future__', 'builtins', ...BASE_MODULES.map(getTopLevelName)])

/**
 * Chooses the memory image with which a program starts. The choice depends only on the process's spec, so it is the
 * same wherever a run is replayed. A wrong guess costs only time: the program imports the missing modules from the
 * archives.
 */
export function chooseMemoryImage({ argv, files, left }: Pick<ProcessSpec, 'argv' | 'files' | 'left'>): Preloaded {
  const [program = '', ...args] = toPythonCommand(argv)
  const sources = listSources({ files, left })
  const own = listOwnNames(sources)
  const isHere = (module: string): boolean =>
    !MORE_NAMES.has(module) && (KNOWN.has(getTopLevelName(module)) || own.has(getTopLevelName(module)))
  const asked = args.includes('-m') ? [`import ${args[args.indexOf('-m') + 1]}`] : []
  const imported = [...sources.map(([, text]) => text), ...args, ...asked].flatMap(importsOf)
  const missing = imported.filter((module) => !isHere(module)).map(getTopLevelName)
  if (/(^|\/)(uvicorn|fastapi|python[\d.]*)$/.test(program)) {
    const wanted = missing.filter((name) => !IN_NO_IMAGE.has(name))
    if (wanted.length === 0) return 'first'
    if (wanted.every((name) => SERVICE_MODULES.includes(name))) return 'service'
  }
  return missing.some((name) => DATABASES.has(name) && !own.has(name)) ? 'database' : 'more'
}

/** Packages that are imported from the archive in any case, and gain next to nothing from a larger image. */
const IN_NO_IMAGE = new Set(['aiokafka'])
const DATABASES = new Set(['sqlalchemy', 'sqlmodel', 'psycopg', 'psycopg_pool', 'psycopg2', 'asyncpg'])

/** The names after `import` and `from` at the start of a line or statement. */
function importsOf(source: string): string[] {
  return [...source.matchAll(/(?:^|;|:)[ \t]*(?:from[ \t]+([\w.]+)[ \t]+import\b|import[ \t]+([\w., \t]+))/gm)]
    .flatMap(([, from, names]) =>
      from === undefined ? names!.split(',').map((name) => name.trim().split(/\s/)[0]!) : [from],
    )
    .filter((name) => name !== '' && !name.startsWith('.'))
}
