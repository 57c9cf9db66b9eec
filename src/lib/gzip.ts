/** A browser compresses on the calling thread, and Node on another. */
export const gzip = (data: Uint8Array | string): Promise<Blob> =>
  new Response(new Response(data as string).body!.pipeThrough(new CompressionStream('gzip'))).blob()

/** Rejects if the data is damaged or cut short, because gzip ends with a checksum and the length. */
export async function gunzip(packed: Blob): Promise<Uint8Array> {
  return new Uint8Array(await new Response(packed.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer())
}
