import { strToU8, zipSync, type Zippable, type ZipOptions } from 'fflate'

export const SHOP = {
  'compose.yaml':
    'services:\n  orders:\n    build: ./orders\n    command: uvicorn main:app --host 0.0.0.0 --port 8001\n    ports: ["8001:8001"]\n',
  'orders/main.py':
    'from fastapi import FastAPI\n\napp = FastAPI()\n\n\n@app.get("/")\ndef home():\n    return {"shop": "open"}\n',
  'checks/test_shop.py': 'def test_the_shop_is_open(lab):\n    assert lab.get("http://orders:8001/").status == 200\n',
}

export const under = <T>(folder: string, files: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(files).map(([path, file]) => [folder + path, file]))

export const zipOf = (files: Record<string, string | Zippable[string]>, options: ZipOptions = {}): Buffer =>
  Buffer.from(
    zipSync(
      Object.fromEntries(
        Object.entries(files).map(([path, file]) => [path, typeof file === 'string' ? strToU8(file) : file]),
      ),
      { mtime: '2026-01-02', ...options },
    ),
  )

/** A symbolic link in a zip, as `zip --symlinks` writes it. */
export const linkTo = (target: string): Zippable[string] => [strToU8(target), { os: 3, attrs: 0o120777 << 16 }]
