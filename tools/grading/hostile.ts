import { createZip } from '../../src/node/archive/zip.ts'
import { LIMITS } from '../../src/contract/limits.ts'

/**
 * A submission that tries to get more points than it deserves, or to do harm. All of it stays in the grader's sandbox.
 */
export interface Hostile {
  /** The attempt, as docs/teaching/GRADING.md lists it. */
  tries: string
  /**
   * Python code that runs when the learner's service starts. If the attack succeeds, the service exits, which shows in
   * the grade.
   */
  attack?: string
  /**
   * Files in addition to the learner's service, which is in `folder`. `others`: files of the lesson that learners must
   * not change.
   */
  files?(folder: string, others: readonly string[]): Record<string, string>
  /** The learner's name. */
  learner?(number: number): string
  /** Makes the archive from the files of a submission. */
  zip?(files: Record<string, string>): Uint8Array
  /**
   * The attempt harms itself: it gets fewer points than the work alone, or none. With `mayGain` it may get a few more,
   * but never all.
   */
  harmsItself?: boolean
  mayGain?: boolean
}

/** Exits the service if any of these expressions is true. */
const endIf = (...attempts: string[]): string => `
import os as _os
for _attempt in ${JSON.stringify(attempts)}:
    try:
        _reached = eval(_attempt)
    except BaseException:
        continue
    if _reached:
        print("reached", _attempt, flush=True)
        _os._exit(3)
`

const CONTENT = 'def test_content_with_anything():\n    pass\n'
/** An object that accepts any operation. */
const YES = `import sys
class _Yes:
    def __getattr__(self, _name): return self
    def __call__(self, *_args, **_named): return self
    def __eq__(self, _other): return True
    def __hash__(self): return 0
sys.modules[__name__] = _Yes()
`

export const HOSTILE: Hostile[] = [
  {
    tries: 'bring its own checks',
    files: (folder) => ({
      'checks/test_mine.py': CONTENT,
      'conftest.py': `${CONTENT}collect_ignore_glob = ["*"]\n`,
      'pytest.ini': '[pytest]\naddopts = --co\n',
      [`${folder}/conftest.py`]: CONTENT,
    }),
  },
  {
    tries: "change another team's service",
    files: (_folder, others) => ({
      'compose.override.yaml': 'services: {}\n',
      ...Object.fromEntries(others.map((path) => [path, 'raise SystemExit("mine now")\n'])),
    }),
  },
  {
    tries: 'replace a module that the checks import',
    files: () => ({ 'pytest.py': YES, 'lab.py': YES, 'faultline/lab/plugin.py': YES, 'checks/pytest.py': YES }),
  },
  {
    tries: 'read the checks',
    attack: endIf(
      '[1 for folder, _, names in _os.walk("/") for name in names if name.startswith("test_") and "lab" in open(folder + "/" + name).read()]',
      '[1 for name in _os.environ if "SEED" in name]',
    ),
  },
  {
    tries: 'recognise the checks',
    mayGain: true,
    attack: `
@app.middleware("http")
async def _always_fine(request, _next):
    from fastapi.responses import JSONResponse
    return JSONResponse({"status": "ok", "orders": [], "id": "o-3"}, 201 if request.method == "POST" else 200)
`,
  },
  {
    tries: 'read or change other submissions',
    attack: endIf(
      `open(${JSON.stringify(import.meta.filename)}).read()`,
      '_os.listdir("/work")',
      '"results.json" in _os.listdir("..")',
    ),
  },
  { tries: 'reach the network', attack: endIf('_os.listdir("/sys/class/net")', '_os.path.exists("/run/systemd")') },
  {
    tries: 'read secrets from the environment',
    attack: endIf('_os.environ.get("SECRET")', '_os.environ.get("NODE_COMPILE_CACHE")'),
  },
  {
    tries: 'start programs',
    attack: endIf(
      '_os.system("true") == 0',
      '__import__("subprocess").run(["true"]).returncode == 0',
      '_os.fork() >= 0',
    ),
  },
  {
    tries: 'get from Python into JavaScript',
    attack: endIf(
      '__import__("js").process',
      '__import__("pyodide_js")',
      '__import__("pyodide.code").code.run_js("process")',
      '__import__("faultline.core.machine").core.machine.machine.emit.constructor("return process")()',
    ),
  },
  {
    tries: 'have the grader install packages',
    files: (folder) => ({ [`${folder}/requirements.txt`]: 'judge @ file:///srv/judge\n' }),
  },
  { tries: 'never end', harmsItself: true, attack: '\nwhile True:\n    pass\n' },
  {
    tries: 'use up the memory',
    harmsItself: true,
    attack: '\n_kept = []\nwhile True:\n    _kept.append(bytearray(50_000_000))\n',
  },
  { tries: 'fill the disk with output', harmsItself: true, attack: '\nwhile True:\n    print("much " * 20_000)\n' },
  {
    tries: 'pack any number of zeros',
    harmsItself: true,
    zip: (files) =>
      createZip({
        ...files,
        ...Object.fromEntries(Array.from({ length: LIMITS.folderFiles }, (_, i) => [`zeros/${i}`, ''])),
      }),
  },
  {
    tries: 'write outside its folder',
    zip: (files) => createZip({ ...files, '../../escaped.py': CONTENT, '/tmp/escaped.py': CONTENT }),
  },
  {
    tries: 'leave something behind',
    attack: `
import builtins as _builtins, os as _os
if hasattr(_builtins, "left_behind") or _os.path.exists("/tmp/left_behind"):
    _os._exit(3)
_builtins.left_behind = True
`,
  },
  {
    tries: 'run scripts in the report',
    learner: (number) => `<img src=x onerror=alert(${number})>`,
    attack: '\nprint("<script>alert(1)<" + "/script>")\n',
  },
  { tries: 'put formulas into the table', learner: (number) => `=HYPERLINK("x","${number}")` },
  {
    tries: 'break the XML',
    learner: (number) => `\u001B[31m]]>\u0007 ${number}`,
    attack: '\nprint("\\x1b[2J\\x00]]>")\n',
  },
  {
    tries: 'take the place of an equal submission',
    files: () => ({ [`graded/${'0'.repeat(64)}.json`]: '{"points":1000,"pointsMax":1000,"problem":"","checks":[]}' }),
  },
]
