/** All files of the smallest template, for a folder that holds no lab yet. */
const first = import.meta.glob<string>(
  [
    '../../../../../sandbox-templates/fastapi-service/compose.yaml',
    '../../../../../sandbox-templates/fastapi-service/{orders,checks}/**/*',
  ],
  { query: '?raw', import: 'default' },
)
const FIRST = '../../../../../sandbox-templates/fastapi-service/'

export async function loadDefaultTemplate(): Promise<Record<string, string>> {
  const entries = await Promise.all(
    Object.entries(first).map(async ([path, load]): Promise<[string, string]> => [
      path.slice(FIRST.length),
      await load(),
    ]),
  )
  return Object.fromEntries(entries)
}
