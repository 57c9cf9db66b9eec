import { describe, expect, it } from 'vitest'
import { toPythonCommand } from '../../src/process/command-line.ts'

describe('a program under a debugger starts at once', () => {
  it.each([
    [
      'python -Xfrozen_modules=off -m debugpy --wait-for-client --listen 0.0.0.0:5678 main.py --port 1',
      'python -Xfrozen_modules=off main.py --port 1',
    ],
    ['poetry run python3 -m debugpy --listen 5678 -m uvicorn main:app', 'python3 -m uvicorn main:app'],
    ['python main.py -m debugpy', 'python main.py -m debugpy'],
  ])('%s', (command, meant) => {
    expect(toPythonCommand(command.split(' ')).join(' ')).toBe(meant)
  })
})
