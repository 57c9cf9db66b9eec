import { expect, it } from 'vitest'
import { readLab } from '../../../src/lab/read-lab.ts'
import { getDefaultUrl } from '../../../src/page/lab/stores/addresses.ts'

it('a new request goes to neither a database nor a broker', () => {
  const compose = `services:
  db: {image: postgres, environment: {POSTGRES_PASSWORD: secret}}
  cache: {image: redis}
  api: {build: ., command: python main.py, expose: [8000]}
`
  expect(getDefaultUrl(readLab({ 'compose.yaml': compose, 'main.py': '' }).lab)).toBe('http://api:8000/')
})
