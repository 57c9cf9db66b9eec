import { groupBy } from '../../lib/group-by.ts'
import { PYTHON_VERSION } from '../../contract/container.ts'
import { satisfiesSpecifier, computeHighestAllowed } from './versions.ts'

/** What is known about other versions of the sandbox's packages: which cannot run here, and which go together. */

const words = (text: string): string[] => text.trim().split(/\s+/)

/** Versions that cannot run here. `nearest`: similar ones that can. Without it, the sandbox's version runs. */
interface Unfit {
  names: string
  versions: string
  reason: string
  nearest?: string
}

const TOO_OLD = `that version does not run on Python ${PYTHON_VERSION.replace(/\.\d+$/, '')}`

/** Later versions of these do everything that earlier ones did, so any dependant can use the sandbox's. */
const COMPATIBLE = 'certifi packaging typing-extensions typing-inspection tzdata debugpy greenlet uvloop'

const UNFIT: readonly Unfit[] = [
  { names: COMPATIBLE, versions: '', reason: 'the sandbox itself uses it' },
  {
    names: 'pytest pluggy iniconfig pytest-asyncio',
    versions: '',
    reason: "the lab's plugin is written for the sandbox's pytest",
  },
  { names: 'pydantic', versions: '>=2', reason: 'each version of pydantic 2 needs its own compiled pydantic-core' },
  {
    names: 'pydantic-core argon2-cffi argon2-cffi-bindings asyncpg psycopg psycopg2-binary awslambdaric grpcio',
    versions: '',
    reason: 'it has a compiled part, which the sandbox has for one version only',
  },
  {
    names: 'functions-framework azure-functions',
    versions: '',
    reason: "the lab's platform for functions is written for the sandbox's version",
  },
  {
    names: 'boto3 botocore',
    versions: '<1.34',
    reason: "that version does not find the lab's AWS, or speaks a protocol that it lacks",
  },
  {
    names: 'sqlmodel',
    versions: '>=0.0.14,<0.0.32',
    reason: 'that version relies on the internals of an earlier pydantic 2',
  },
  {
    // `Annotated[str, Form()]` and the like fail.
    names: 'fastapi',
    versions: '>=0.100,<0.105',
    reason: 'that version relies on the internals of an earlier pydantic 2',
    nearest: '>=0.105,<0.106',
  },
  { names: 'aiokafka', versions: '<0.9', reason: 'that version relies on the internals of an earlier kafka-python' },
  { names: 'uvicorn', versions: '<0.11', reason: TOO_OLD },
  { names: 'sqlalchemy', versions: '>=2,<2.0.41', reason: TOO_OLD, nearest: '>=2.0.41,<2.1' },
]

const UNFIT_BY_NAME = groupBy(
  UNFIT.flatMap((row) => words(row.names).map((name) => ({ name, ...row }))),
  ({ name }) => name,
)

/** Why the newest version that a specifier allows cannot run here; undefined if it may. */
export const findIncompatibility = (name: string, specifier: string): Pick<Unfit, 'reason' | 'nearest'> | undefined =>
  UNFIT_BY_NAME.get(name)?.find(({ versions }) => satisfiesSpecifier(computeHighestAllowed(specifier), versions))

export const isCompatible = (name: string): boolean => words(COMPATIBLE).includes(name)

/**
 * Limits that a release would state if its authors had known what came later. They apply where a project leaves the
 * choice open, so that it gets the versions that it was written with.
 */
const LIMITS: readonly [name: string, versions: string, limits: string][] = [
  ['flask', '<2', 'werkzeug<2 jinja2<3 itsdangerous<2 click<8.2'],
  ['flask', '>=2,<2.1', 'werkzeug<2.1'],
  ['flask', '>=2.1,<2.2', 'werkzeug<2.2'],
  ['flask', '>=2.2,<2.3', 'werkzeug<2.3'],
  ['flask', '>=2.3,<3', 'werkzeug<3'],
  ['flask', '<2.2', 'flask-sqlalchemy<3 click<8.2'],
  ['flask-sqlalchemy', '<2.5', 'sqlalchemy<1.4'],
  ['flask-sqlalchemy', '>=2.5,<3', 'sqlalchemy<2'],
  ['werkzeug', '<2', 'flask<2'],
  ['werkzeug', '>=2,<2.2', 'flask<2.2'],
  ['jinja2', '<3', 'markupsafe<2.1'],
  ['pydantic', '<2', 'fastapi<0.119 sqlmodel<0.0.25'],
  ['starlette', '<0.37', 'httpx<0.28'],
  ['sqlalchemy', '<1.4', 'alembic<1.14'],
  ['sqlalchemy', '<2.0.46', 'aiosqlite<0.22'],
  ['tortoise-orm', '<0.25.3', 'aiosqlite<0.22'],
  ['protobuf', '<3.20.2', 'googleapis-common-protos<1.57'],
  ['protobuf', '<6', 'googleapis-common-protos<1.70'],
  ['alembic', '<1.7', 'sqlalchemy<2'],
  ['typer', '<0.16', 'click<8.2'],
  ['uvicorn', '<0.20', 'websockets<11'],
]

/** The limits that a version sets for other packages, by their names. */
export const getVersionConstraints = (name: string, version: string): [name: string, specifier: string][] =>
  LIMITS.filter(([one, versions]) => one === name && satisfiesSpecifier(version, versions)).flatMap(([, , limits]) =>
    words(limits).map((limit) => limit.split(/(?=<)/) as [string, string]),
  )
