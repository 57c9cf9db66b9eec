import type { Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'

export const NO_TABLE = /no such table|relation .* does not exist/

/** The command that makes a service's tables, if its files show which tool it uses. */
export function detectMigrationCommand({ context }: LabService, files: Files): string | undefined {
  const paths = Object.keys(files).filter((path) => path.startsWith(context) || !path.includes('/'))
  const has = (file: string): boolean => paths.some((path) => `/${path}`.endsWith(`/${file}`))
  // Flask-Migrate keeps Alembic's settings beside the migrations.
  if (has('migrations/alembic.ini')) return 'flask db upgrade'
  return has('manage.py') ? 'python manage.py migrate' : has('alembic.ini') ? 'alembic upgrade head' : undefined
}
