/** What the entry point of the official image makes of its environment variables. */
export interface Setup {
  user: string
  password: string
  database: string
  auth: string
}

/** Ends the container before the server has started. */
export class EntryPointError extends Error {}

const NO_PASSWORD = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`

/** Reads the variables, with their forms that name a file. `read` returns the text of a file, or null. */
export function readSetup(env: Readonly<Record<string, string>>, read: (path: string) => string | null): Setup {
  const value = (name: string, otherwise = ''): string => {
    const file = env[`${name}_FILE`]
    if (file === undefined || file === '') return env[name] || otherwise
    if (env[name]) throw new EntryPointError(`error: both ${name} and ${name}_FILE are set (but are exclusive)\n`)
    const text = read(file)
    if (text === null)
      throw new EntryPointError(`/usr/local/bin/docker-entrypoint.sh: ${file}: No such file or directory\n`)
    return text.replace(/\n+$/, '') || otherwise
  }
  const user = value('POSTGRES_USER', 'postgres')
  return {
    user,
    password: value('POSTGRES_PASSWORD'),
    database: value('POSTGRES_DB', user),
    auth: env['POSTGRES_HOST_AUTH_METHOD'] || 'scram-sha-256',
  }
}

/** Checks what a new data directory needs. */
export function checkNew({ password, auth }: Setup): void {
  if (password === '' && auth !== 'trust') throw new EntryPointError(NO_PASSWORD)
}

/** The rules for connections that initdb and the entry point write. */
export const hostRules = ({
  auth,
}: Setup): string => `# TYPE  DATABASE        USER            ADDRESS                 METHOD
local   all             all                                     trust
host    all             all             127.0.0.1/32            trust
host    all             all             ::1/128                 trust
host all all all ${auth}
`

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`
/** Quotes an identifier. */
export const quoteIdentifier = (text: string): string => `"${text.replaceAll('"', '""')}"`

/**
 * The statements that give a new data directory its user and its database. The user replaces "postgres", as with initdb
 * --username.
 */
export function buildSetupStatements({ user, password, database }: Setup): string[] {
  return [
    ...(user === 'postgres' ? [] : [`UPDATE pg_authid SET rolname = ${quoted(user)} WHERE oid = 10`]),
    ...(password === '' ? [] : [`ALTER ROLE ${quoteIdentifier(user)} PASSWORD ${quoted(password)}`]),
    ...(database === 'postgres' ? [] : [`CREATE DATABASE ${quoteIdentifier(database)}`]),
  ]
}

/** The settings that a command such as `postgres -c max_connections=50` gives to the server. */
export function parseCommandSettings(argv: readonly string[]): Record<string, string> {
  const settings: Record<string, string> = {}
  const short: Record<string, string> = { '-N': 'max_connections', '-B': 'shared_buffers', '-p': 'port' }
  for (let i = 0; i < argv.length; i++) {
    const arg = argv[i]!,
      [, long] = /^--([\w.-]+=.*)$/s.exec(arg) ?? []
    const text = arg === '-c' ? argv[++i] : arg.startsWith('-c') ? arg.slice(2) : long
    const [, name, value] = /^([\w.-]+)=(.*)$/s.exec(text ?? '') ?? []
    if (name !== undefined) settings[name.replaceAll('-', '_')] = value!
    else if (short[arg] !== undefined && argv[i + 1] !== undefined) settings[short[arg]] = argv[++i]!
  }
  return settings
}
