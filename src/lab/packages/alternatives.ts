const words = (text: string): string[] => text.trim().split(/\s+/)

/** Packages that install or deploy packages or programs, or that check code. No service imports them. */
export const TOOLS: ReadonlySet<string> = new Set(
  words(`
  pip setuptools wheel build twine uv poetry poetry-core pdm pipenv pip-tools hatch hatchling virtualenv tox nox
  black ruff flake8 pylint mypy pyright isort autopep8 yapf pycodestyle pyflakes pydocstyle bandit pre-commit mypy-extensions
  fastapi-cloud-cli fastar cython typed-ast pkg-resources ipython ipykernel jupyter jupyterlab notebook
`),
)

/**
 * Packages for which the sandbox has stand-ins. A stand-in satisfies any version
 * (python/faultline/packages/install.py).
 */
export const STAND_INS: readonly { name: string; version: string; requires: string[] }[] = words(
  'greenlet bcrypt onnxruntime onnxruntime-gpu psutil psycopg-binary psycopg-c psycopg2 grpcio-tools uuid-utils',
).map((name) => ({ name, version: '', requires: [] }))

/**
 * Packages that a lab does not need. uvicorn, redis and aiohttp are only slower without theirs, and Python has what
 * the backports add. The others start, name or watch processes, which the lab does itself.
 */
export const UNNEEDED_PACKAGES: ReadonlySet<string> = new Set(
  words(`
  uvloop httptools watchfiles watchgod hiredis supervisor debugpy
  aiodns pycares cchardet ruamel-yaml-clib setproctitle backports-zoneinfo
`),
)

/**
 * Compiled packages that others require, but run without. They have a way of their own, or get a placeholder
 * (python/faultline/packages/placeholders.py).
 */
export const UNNEEDED_BY: ReadonlyMap<string, readonly string[]> = new Map([
  ['langsmith', words('orjson meteorjson xxhash zstandard')],
  ['langchain-openai', ['tiktoken']],
])

/** Servers that a project gets only if it names them itself. A package that depends on one runs without it here. */
export const ONLY_IF_NAMED: ReadonlySet<string> = new Set(['gunicorn'])

/**
 * Packages whose Python files are of use without the compiled ones, which are only for speed, or have a stand-in in the
 * sandbox (pillow).
 */
export const WORKS_WITHOUT_EXTENSIONS: ReadonlySet<string> = new Set(
  words(`
  msgpack simplejson tornado zope-interface wrapt coverage charset-normalizer peewee pillow
  aiohttp aiokafka frozenlist markupsafe multidict propcache protobuf pydantic pyyaml sqlalchemy websockets yarl
  billiard falcon fastavro lazy-object-proxy pendulum pyrsistent thrift watchdog
`),
)

/** Limits for packages whose later versions are not known to run here. A project may still ask for one of those. */
export const VERSION_CEILINGS: ReadonlyMap<string, string> = new Map([
  // The lab's workers are compared with the real ones up to 5.6 (docs/projects/PACKS.md).
  ['celery', '<5.7'],
  ['kombu', '<5.7'],
])

/** Earlier versions reach into parts of FastAPI that have changed, so the newest runs with the sandbox's FastAPI. */
export const ONLY_NEWEST: ReadonlySet<string> = new Set(['fastapi-pagination'])

const NO_DATABASE =
  'Of the database servers, a lab has PostgreSQL (psycopg, psycopg2, asyncpg). SQLite on a volume works, too: sqlite+aiosqlite:////data/app.db'
const NUMBERS = 'Export a trained model to ONNX and run it with onnxruntime; compute with NumPy'

/** Packages that need their compiled parts, and what to use here instead. */
const INSTEAD: readonly [names: string, instead: string][] = [
  ['mysqlclient asyncmy mysql-connector-python pymssql pyodbc cx-oracle oracledb', NO_DATABASE],
  ['pymongo motor beanie mongoengine', 'A lab has no MongoDB: use SQLite on a volume, or Redis'],
  [
    'pandas polars scipy scikit-learn pyarrow torch tensorflow keras xgboost lightgbm onnx opencv-python opencv-python-headless transformers',
    NUMBERS,
  ],
  ['pycryptodome pycryptodomex pynacl', 'Use cryptography, or hashlib, hmac and secrets of the standard library'],
  [
    'orjson ujson python-rapidjson',
    'If the program uses it, use json of the standard library instead, and JSONResponse with FastAPI',
  ],
  ['confluent-kafka kafka-python-ng', 'Use aiokafka'],
  ['tiktoken', "Estimate the number of tokens. LangChain's chat client runs without it"],
  ['pyzmq', 'Use NATS, Redis or Kafka'],
  ['gevent eventlet', 'Use asyncio or threads'],
  ['pycurl', 'Use httpx2 or requests'],
  ['lxml', "Use xml.etree.ElementTree of the standard library, and 'html.parser' with Beautiful Soup"],
  ['dependency-injector', 'Use Depends of FastAPI'],
  ['cffi', 'That does no harm if it is only listed for bcrypt, argon2-cffi or cryptography'],
]

/** The alternative to a compiled package; undefined if the package may run. */
export const COMPILED_PACKAGE_ALTERNATIVES: ReadonlyMap<string, string> = new Map(
  INSTEAD.flatMap(([names, instead]) => words(names).map((name) => [name, instead] as const)),
)
