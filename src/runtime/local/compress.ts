/** The worker's script. It receives bytes and a port, and replies with a Blob. */
const SCRIPT = `
onmessage = async ({ data, ports: [port] }) => {
  try {
    const stream = new CompressionStream('gzip');
    const packed = new Response(stream.readable).blob();
    const writer = stream.writable.getWriter();
    await Promise.all([writer.write(data), writer.close()]);
    data.buffer.transfer?.(0);
    port.postMessage(await packed);
  } catch {
    port.postMessage(null);
  }
};`

/** Milliseconds without work after which the worker ends, which frees its memory. */
const IDLE = 2000

/** Returns a function that compresses bytes with gzip in a worker. It takes the bytes away. Await each call. */
export function compressor(): (bytes: Uint8Array) => Promise<Blob> {
  let url: string | undefined
  let worker: Worker | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const end = (): void => {
    worker?.terminate()
    worker = null
  }
  return (bytes) => {
    clearTimeout(timer)
    const { port1, port2 } = new MessageChannel()
    return new Promise<Blob>((resolve, reject) => {
      const fail = (): void => reject(new Error('a part of the checkpoint could not be compressed'))
      worker ??= new Worker((url ??= URL.createObjectURL(new Blob([SCRIPT], { type: 'text/javascript' }))))
      worker.onerror = fail
      port1.onmessage = ({ data }: MessageEvent<Blob | null>) => (data ? resolve(data) : fail())
      worker.postMessage(bytes, [port2, bytes.buffer as ArrayBuffer])
    }).finally(() => {
      port1.close()
      clearTimeout(timer)
      timer = setTimeout(end, IDLE)
    })
  }
}
