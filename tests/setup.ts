import * as fc from 'fast-check'

// Vitest runs this before each test file.

// A property that names no seed would otherwise get a random one.
fc.configureGlobal({ seed: 1 })
