import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { toFileContent, type Files } from '../../../src/contract/files.ts'
import { LessonStoresProvider } from '../../../src/page/lab/hooks.tsx'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import { initialState } from '../../../src/page/lab/stores/run/state.ts'
import { useSqliteServices } from '../../../src/page/panels/database/use-sqlite-services.ts'
import { runRequest } from '../../runtime/labs.ts'

function find(own: Files, settings = '', witness?: string): string[] {
  const { lab, files } = runRequest({
    'compose.yaml': `services:
  orders: {build: orders, command: python main.py, ${settings}}
  stock: {build: stock, command: python main.py}
`,
    'orders/main.py': '',
    'stock/main.py': '',
    ...own,
  })
  const stores = {
    lesson: witness === undefined ? {} : { sitting: { witness: { name: witness } } },
    workspace: createStore(() => ({ files })),
    run: createStore(() => initialState({ seed: 1 })),
  } as unknown as LessonStores
  const Names = () => useSqliteServices(lab.services).map(({ name }) => `${name} `)
  const page = (
    <LessonStoresProvider stores={stores}>
      <Names />
    </LessonStoresProvider>
  )
  return renderToStaticMarkup(page).match(/\w+/g) ?? []
}

describe('[J45] the services that use SQLite', () => {
  it.each<Files>([
    { 'orders/main.py': 'import os, sqlite3' },
    { 'orders/store/engine.py': 'engine = create_engine("sqlite+aiosqlite:///orders.db")' },
    { 'orders/settings.py': 'ENGINE = "django.db.backends.sqlite3"' },
    { 'orders/.env': 'URL=sqlite:///orders.db' },
    { 'orders/seed': toFileContent(new Uint8Array([...new TextEncoder().encode('SQLite format 3\0'), 0xff])) },
  ])('are found by their files: %o', (files) => {
    expect(find(files)).toEqual(['orders'])
  })

  it('are found by their variables', () => {
    expect(find({}, 'environment: {URL: "sqlite:////data/orders.db"}')).toEqual(['orders'])
  })

  it('are not found by comments, notes or tests', () => {
    const files = {
      'orders/main.py': '"""Unlike SQLite, PostgreSQL is a server."""\n# import sqlite3',
      'orders/README.md': 'import sqlite3',
      'orders/conftest.py': 'import sqlite3',
      'orders/tests/helpers.py': 'import sqlite3',
    }
    expect(find(files)).toEqual([])
  })

  it("never include a sitting's witness", () => {
    expect(find({ 'orders/main.py': 'import sqlite3', 'stock/main.py': 'import sqlite3' }, '', 'stock')).toEqual([
      'orders',
    ])
  })
})
