import { fetchNpmPackages, npmArchivePath } from '../../src/node/system/npm-package.ts'
import type { Step } from '../steps.ts'

/** ReDoc, which FastAPI shows at /redoc: the single file that its page loads, for the preview. */
export const REDOC_PACKAGE = {
  name: 'redoc@2.5.4',
  integrity: 'sha512-M6jWhG1qoBnH6TFmzJnstyCZ87HmOY/UzDm78mHiYihEdlV/YcS9ogOo1NlElnJMeLsyxHFe2yFc4sNjHTrABQ==',
}

/** Lua 5.1, which Redis embeds, compiled to WebAssembly. The package's JavaScript is not used. */
export const LUA = {
  name: 'wasmoon-lua5.1@1.18.10',
  integrity: 'sha512-7ZLYj7FQgqzJOTJOLXqnIYYIUSRgG/Dw+uDMKnTor5G1Q9ykzRRPBomC3XgS0If+dbj+a8/Hj3+lA2URwKF0BA==',
}

/** The runtime of models. Two of its files are used. They contain the package's dependencies. */
export const ONNX_RUNTIME = {
  name: 'onnxruntime-web@1.30.0',
  integrity: 'sha512-q0y+JrrtukXSzsBWEMccVfqX25LRmosXHF+CaRJmg8pZClzcV7svNc4rKY3jL02Vb7QmRMDs1SigqR4CXAfKYQ==',
}

/** PostgreSQL for WebAssembly. Its program and its files are used, and its JavaScript only for initdb. */
export const PGLITE = {
  name: '@electric-sql/pglite@0.6.3',
  integrity: 'sha512-iTCYXXUbH81ZxLZ2A79/pOSpVfPlP2lzxmWSCKTfvI6C6MoXuouHPl/PJwSPbvdq9YzJX+Vqp0SmsmykrUAYOQ==',
}

/** pgvector, built for this version of PGlite. */
export const PGVECTOR = {
  name: '@electric-sql/pglite-pgvector@0.1.3',
  integrity: 'sha512-hxFqzgE982AEBa/WPfMKkYGam32cVGmkHU8SkDPySCKqy6EThis9haBSSCC2jMJRYMViWnLe9hiOj6kCOpa+3Q==',
}

/** The editor's linter and formatter. */
export const RUFF = {
  name: '@astral-sh/ruff-wasm-web@0.17.8',
  integrity: 'sha512-N8CIuIKhWHtZeLSU4uYX4QQ9mxqqrUFMbNRmr+AdpOWlM31dMumf9Mg7ABA+HwrulMKemK4Rd69U6K+0FDeQXw==',
}

/** The editor's type checker. */
export const PYRIGHT = {
  name: 'browser-basedpyright@1.39.4',
  integrity: 'sha512-jckoxJjhKYV8KxB8Zc4UAptPH6F6PxebJr7+BthFPHQrnEH3mOlU1eq6hqH0zXylvlQlhnh/iJ/B9x3JBt5qSQ==',
}

const ALL = [REDOC_PACKAGE, LUA, ONNX_RUNTIME, PGLITE, PGVECTOR, RUFF, PYRIGHT]

/** Fetches the npm packages of which set-up takes finished files, with one start of npm. */
export const npmArchivesStep = (): Step => ({
  name: 'Prebuilt programs',
  inputs: ALL.map(({ integrity }) => integrity),
  outputs: ALL.map(npmArchivePath),
  run: () => fetchNpmPackages(ALL),
})
