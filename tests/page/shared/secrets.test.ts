import { describe, expect, it } from 'vitest'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Files } from '../../../src/contract/files.ts'
import { readLink } from '../../../src/contract/link-encoding.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { findSecretsInWork, textWithoutSecrets, withoutSecrets } from '../../../src/page/shared/secrets/stores/files.ts'
import type { Secret } from '../../../src/page/shared/secrets/stores/redaction.ts'
import type { Unnumbered } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'
import type { ProjectStores } from '../../../src/page/playground/stores/types.ts'

const S = 'Zq81kTr0pW55'
const MANIFEST = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n'

describe('[PG22] files without their secrets', () => {
  it.each([
    ['.env', `ANYTHING=${S}\n`],
    ['api/prod.env', `# export OLD="${S}"\n`],
    ['.env.local', `DSN=https://${S}.ingest.example.com/1\r\n`],
    ['compose.yaml', `    environment:\n      POSTGRES_PASSWORD: ${S} # mine\n`],
    ['compose.yaml', `    environment:\n      - PAYMENTS_KEY=${S}\n`],
    ['compose.yaml', `    environment: {A: b, apiToken: ${S}}\n`],
    ['compose.yaml', `      X: \${DB_PASSWORD:-${S}}\n`],
    ['compose.yaml', `      URL: postgresql://app:${S}@db/app\n`],
    ['compose.yaml', `    command: redis-server --requirepass ${S}\n`],
    ['compose.yaml', `    command: ["app", "--api-key", "${S}"]\n`],
    ['compose.yaml', `    image: ${S}.corp/shop:1\n`],
    ['db_password.txt', `${S}\n`],
    ['secrets/mail', S],
    ['k8s/app.yaml', `env:\n  - name: API_TOKEN\n    value: "${S}"\n`],
    ['k8s/db.yaml', `kind: Service\n---\n${MANIFEST}stringData:\n  any: '${S}'\n`],
    ['k8s/db.yaml', `${MANIFEST}stringData:\n  any: |\n    first\n    ${S}\n`],
    ['kustomization.yaml', `secretGenerator:\n  - name: db\n    literals:\n      - any=${S}\n`],
    ['Dockerfile', `ENV GITHUB_TOKEN ${S}\n`],
    ['main.py', `API_KEY: str = "${S}"\n`],
    ['main.py', `key = os.environ.get("SECRET_KEY", '${S}')\n`],
    ['main.py', `get(url, headers={"Authorization": "Token ${S}"})\n`],
    ['main.py', `client = Client("sk-proj-${S}${S}")\n`],
    ['init.sql', `CREATE USER app PASSWORD '${S}';\n`],
    ['README.md', `curl -H 'Authorization: Bearer ${S}' http://api/\n`],
    ['web.pem', `-----BEGIN PRIVATE KEY-----\n${S}${S}\n-----END PRIVATE KEY-----\n`],
    ['account.json', `{"pem": "-----BEGIN PRIVATE KEY-----\\n${S}\\n-----END PRIVATE KEY-----\\n"}`],
    ['requirements.txt', `--extra-index-url https://packages.example.com/${S}/simple\n`],
    ['pyproject.toml', `[[tool.uv.index]]\nname = "own"\nurl = "https://${S}.example.com/simple"\n`],
  ])('have a stand-in of the same length in %s: %j', (path, text) => {
    const { files, secrets } = withoutSecrets({ [path]: text }, null)
    expect(files[path]).not.toContain(S)
    expect(files[path]).toHaveLength(text.length)
    expect(secrets).toEqual([{ name: expect.not.stringContaining(S) as string, place: path }])
    expect(withoutSecrets(files, null).secrets).toEqual([])
  })

  it.each([
    ['.env', 'PORT=8000\nLOG_LEVEL=info\nORDERS_URL=http://orders:8001/v1\nBROKER=kafka:9092\n'],
    [
      'compose.yaml',
      'POSTGRES_PASSWORD: secret\nURL: amqp://app:secret@broker/\nTOKEN: ${TOKEN}\nROUTING_KEY: paid.v1\n',
    ],
    ['compose.yaml', 'DB_PASSWORD_FILE: /run/secrets/db\nsecrets:\n  - db\nX: http://host.docker.internal/\n'],
    ['k8s/app.yaml', 'secret: {secretName: payments}\nsecretKeyRef: {name: db, key: url}\n'],
    [
      'main.py',
      'token = read_token(request)\nheaders = {"Authorization": f"Bearer {token}"}\nSTOCK_KEY = "stock:all"\n',
    ],
    ['main.py', 'errors = {"password": "must be longer"}\nask(max_tokens=100, token_type="bearer")\n'],
    ['requirements.txt', '--index-url https://pypi.org/simple\n'],
    ['README.md', 'The token: whatever the login returns. Use Bearer authentication.\n'],
  ])('are unchanged in %s: %j', (path, text) => {
    expect(withoutSecrets({ [path]: text }, null)).toEqual({ files: { [path]: text }, secrets: [] })
  })

  it('still agree with each other, in every encoding', () => {
    const password = 'p@ss/word-123'
    const { files } = withoutSecrets(
      {
        'db.yaml': `${MANIFEST}data:\n  any: ${btoa(password)}\n`,
        'main.py': `connect("db", "app", "${password}")\nURL = "x?p=${encodeURIComponent(password)}"\n`,
      },
      null,
    )
    expect(files).toEqual({
      'db.yaml': `${MANIFEST}data:\n  any: ${btoa('removed1xxxxx')}\n`,
      'main.py': 'connect("db", "app", "removed1xxxxx")\nURL = "x?p=removed1xxxxx"\n',
    })
  })

  it('keep a port that happens to be a short password too', () => {
    const { files } = withoutSecrets({ 'compose.yaml': 'PASSWORD: 8001\nports: [8001]\n' }, null)
    expect(files['compose.yaml']).toBe('PASSWORD: 1000\nports: [8001]\n')
  })

  it('have no key store, and no private host', () => {
    const { files } = withoutSecrets<Files>(
      { 'client.p12': { base64: '/w==' }, 'a.py': '"http://192.168.4.20/"' },
      null,
    )
    expect(files).toEqual({ 'client.p12': '', 'a.py': '"http://removed1xxxx/"' })
  })

  it('are not quoted in a question or a journal', () => {
    expect(textWithoutSecrets(`It sent ${S}.`, { '.env': `KEY=${S}` }, null)).toBe('It sent removed1xxxx.')
  })

  it('are told from a lesson’s own in the work behind a certificate', async () => {
    const work = [{ id: 'a/b', title: 'Keys', edits: { '.env': `GIVEN=made-up-1234\nMINE=${S}\n` } }]
    expect(await findSecretsInWork(work, async () => ({ start: { '.env': 'GIVEN=made-up-1234' } }))).toEqual([
      { name: 'MINE', place: '.env of “Keys”' },
    ])
  })
})

type Bare = Unnumbered<LabEvent>
const done = (second: number, command: WorldCommand) =>
  ({ kind: 'command', t: second * 1e9, process: '', step: second, command }) as Bare
const printed = (second: number, text: string) => ({ kind: 'stdout', t: second * 1e9, process: 'orders', text }) as Bare
const post = (body: string, ...headers: [string, string][]): WorldCommand => ({
  type: 'http',
  request: { id: 'r', method: 'POST', url: 'http://orders/', headers, body },
})
const linkIn = (path: string) => readLink(path.slice('/run/'.length))
const KEYED = { ...lesson, start: { ...lesson.start, '.env': 'API_KEY=made-up-1234\n' } }

async function ranProject(files: Files, ...log: Bare[]): Promise<ProjectStores> {
  const { ports, runtime } = fakeBrowser().tab()
  const app = createStores({ cards: [], loadLesson: async () => KEYED }, ports)
  const project = { name: 'Shop', files: { 'compose.yaml': 'services: {}\n', ...files }, lesson: KEYED.id }
  const stores = await app.openProject(await (await app.projects()).create(project))
  await settle()
  runtime.last().emit(...log)
  return stores
}

describe('[PG22] a link', () => {
  it.each<[string, WorldCommand]>([
    ['a header', post('', ['x-api-key', S])],
    ['a cookie', post('', ['Cookie', `theme=dark; session=${S}`])],
    ['basic authentication', post('', ['Authorization', `Basic ${btoa(`user:${S}`)}`])],
    ['a body', post(`{"user": "one", "password": "${S}"}`)],
    ['a form', post(`password=${S}&user=one`)],
    [
      'a query string',
      { type: 'http', request: { id: '', method: 'GET', url: `http://a/?token=${S}`, headers: [], body: '' } },
    ],
    [
      'a connection',
      { type: 'socket', socket: 1, act: { kind: 'send', bytes: btoa(`GET /\r\nX-Auth-Token: ${S}\r\n`) } },
    ],
    [
      'a message',
      { type: 'publish', process: 'bus', message: { channel: 'a', key: null, headers: [['token', S]], body: '' } },
    ],
    ['the console', { type: 'eval', process: 'orders', id: '1', code: `login(password="${S}")` }],
    ['a query', { type: 'query', process: 'db', id: '1', sql: `ALTER USER app PASSWORD '${S}'` }],
    ['kubectl', { type: 'kubectl', id: '1', args: ['create', 'secret', 'generic', 'db', `--from-literal=a=${S}`] }],
    ['an edit that was taken back', { type: 'restart', process: 'orders', files: { '.env': `A=${S}` } }],
  ])('has the secret of %s only if the user asks for it', async (_, command) => {
    const stores = await ranProject({}, done(1, command))
    const secrets: Secret[] = []
    const link = linkIn(await stores.share({ onSecrets: (found) => secrets.push(...found) }))
    const decoded = JSON.stringify(link).replaceAll(/(?<=Basic |"bytes":")[^"]+/g, (encoded) => atob(encoded))
    expect(decoded).not.toContain(S)
    expect(decoded).toContain('removed1xxxx')
    expect(secrets).toHaveLength(1)
    expect(link).toMatchObject({ hasStandIns: true, moment: { hash: '0'.repeat(64) } })
    expect(linkIn(await stores.share({ withSecrets: true })).commands[0]!.command).toEqual(command)
  })

  it('to a project has the same stand-in in its files, its checks and its requests', async () => {
    const files = { '.env': `KEY=${S}\n`, 'checks/test_a.py': `send("${S}")` }
    const stores = await ranProject(files, done(1, post('', ['x-own', S])))
    expect(linkIn(await stores.share())).toMatchObject({
      edits: { '.env': 'KEY=removed1xxxx\n' },
      project: { edits: { 'checks/test_a.py': 'send("removed1xxxx")' } },
      commands: [{ command: post('', ['x-own', 'removed1xxxx']) }],
    })
    expect(JSON.stringify(linkIn(await stores.playground!.shareFiles()))).not.toContain(S)
    expect(stores.workspace.getState().files).toMatchObject(files)
  })

  it('keeps a lesson’s own secrets, and a token that the lab has handed out', async () => {
    const request = post('', ['x-api-key', 'made-up-1234'], ['authorization', `Bearer ${S}`])
    const stores = await ranProject(
      { '.env': 'API_KEY=made-up-1234\nA=b\n' },
      printed(1, `token ${S}`),
      done(2, request),
    )
    expect(await stores.share()).toBe(await stores.share({ withSecrets: true }))
  })

  it('does not keep a token that the lab has signed with the user’s key, or has only echoed', async () => {
    const request = done(2, post('', ['authorization', `Bearer ${S}`]))
    const signed = await ranProject({ '.env': 'SIGNING_KEY=my-real-key-77\n' }, printed(1, S), request)
    const echoed = await ranProject({}, request, printed(3, S))
    for (const stores of [signed, echoed]) expect(JSON.stringify(linkIn(await stores.share()))).not.toContain(S)
  })
})

describe('[PG23] a link to an earlier moment', () => {
  const SIX = [1, 2, 3, 4, 5, 6].map((second) => done(second, post(`number ${second}`)))

  it('holds nothing that was done later, even if a later event is still selected', async () => {
    const stores = await ranProject({}, ...SIX)
    stores.ui.getState().select(5, 6e9)
    stores.ui.getState().setCursor(2.5e9)
    const link = linkIn(await stores.share())
    expect(link.commands.map(({ command }) => command)).toEqual([post('number 1'), post('number 2')])
    expect(link).toMatchObject({ moment: { seq: 1 }, until: 3e9 })
  })

  it('tells apart what was done at the same virtual time', async () => {
    const stores = await ranProject({}, done(1, post('first')), done(1, post('second')))
    stores.ui.getState().select(0, 1e9)
    expect(linkIn(await stores.share()).commands).toHaveLength(1)
  })
})

it('[PG22] a link to a lesson names the learner’s secret, and has it only on request', async () => {
  const { ports, runtime } = fakeBrowser().tab()
  const stores = await createStores({ cards: [], loadLesson: async () => KEYED }, ports).openLesson(KEYED)
  stores.workspace.getState().edit('.env', `API_KEY=made-up-1234\nMINE=${S}\n`)
  await stores.run.getState().start()
  runtime.last().emit(printed(1, 'up'))
  const secrets: Secret[] = []
  const link = linkIn(await stores.share({ onSecrets: (found) => secrets.push(...found) }))
  expect(link.edits).toEqual({ '.env': 'API_KEY=made-up-1234\nMINE=removed1xxxx\n' })
  expect(secrets).toEqual([{ name: 'MINE', place: '.env' }])
  expect(linkIn(await stores.share({ withSecrets: true })).edits['.env']).toContain(S)
})
