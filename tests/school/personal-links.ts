import type { Person, TestSchool } from './fixture.ts'

/** Returns the secrets of a class's personal links, by the names on its roster. */
export async function downloadCodes(
  test: TestSchool,
  instructor: Person,
  path: string,
): Promise<Record<string, string>> {
  const table = await (await test.send(instructor, 'POST', `${path}/invitations.csv`)).text()
  const rows = table.trim().split('\r\n').slice(1)
  return Object.fromEntries(rows.map((row) => [row.split(',')[0]!, row.split('/').at(-1)!]))
}
