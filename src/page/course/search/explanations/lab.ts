import type { Explanation } from './explanation.ts'

/** Messages about running in a lab, and questions about the page. */
export const LAB: Explanation[] = [
  {
    title: 'No module of that name',
    phrases: ['ModuleNotFoundError', 'No module named'],
    meaning: 'Python found neither a file nor an installed package with the name in an `import`.',
    cause: 'The name is misspelt or begins with the service’s own folder, or the file belongs to another service.',
    fix: 'Import a file beside `main.py` by its name alone: `import models`. List a package in `requirements.txt` (docs/projects/PACKS.md).',
  },
  {
    title: 'Error loading ASGI app',
    phrases: ['loading ASGI app', 'Could not import module', 'Attribute … not found in module'],
    meaning:
      'uvicorn could not find the application. In its command, `main:app` means the variable `app` in `main.py`.',
    cause: 'The file or the variable was renamed, moved or deleted.',
    fix: 'Put `app = FastAPI()` at the top level of that file, or change the command in the Compose file.',
  },
  {
    title: 'A service listens on the wrong address',
    phrases: [
      'listens on 127.0.0.1',
      'nothing outside of its container',
      'listens on port … says',
      'where calls are refused',
    ],
    meaning: 'The service is running, but not at the address that its callers use, so their connections are refused.',
    cause: 'uvicorn listens on `127.0.0.1:8000` unless its command says otherwise.',
    fix: 'Add `--host 0.0.0.0` to the command, and give `--port` the container’s port from the Compose file.',
  },
  {
    title: 'The code ran too long',
    phrases: ['ran too long', 'loop ever end', 'ran without ever returning'],
    meaning: 'A service computed for so long without waiting for anything that the lab stopped it.',
    cause: 'A loop whose condition never changes, or one that polls without sleeping.',
    fix: 'Make sure that the loop ends; the debugger shows its first iterations. In a polling loop, add `await asyncio.sleep(0.1)`.',
  },
  {
    title: 'A call blocked the event loop',
    phrases: ['blocked the event loop', 'blocking its event loop', 'event loop … blocked'],
    meaning: 'A call waited without `await`, so the service could handle nothing else in that time.',
    cause: '`time.sleep()`, a synchronous HTTP client or a synchronous database driver is used in an `async def`.',
    fix: 'Await the asynchronous version, or use `await asyncio.to_thread(…)`. A handler can also be a plain `def`, which FastAPI runs in a thread.',
  },
  {
    title: 'Undo your changes',
    phrases: [
      'undo',
      'revert',
      'start over',
      'go back … code',
      'reset … code',
      'reset … changes',
      'reset … lesson',
      'discard … changes',
      'restore … code',
      'original code',
    ],
    isGeneral: true,
    meaning:
      'In the editor, Ctrl+Z (⌘Z on a Mac) undoes your latest edits. In a lesson, every Check also saves a version of your files.',
    fix: 'Open the menu beside the file tabs. “Compare with an earlier version…” and “Back to my last passing version” restore saved versions. “Reset this file…” and “Reset all files…” restore the starter code.',
  },
]
